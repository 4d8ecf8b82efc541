import { describe, expect, test } from 'vitest';
import { after, chapterOfLesson, ITEMS, standingOf, type Item } from '../../shared/course/course.ts';
import { ALL_LESSONS } from '../support/built-in-lessons.ts';
import { roleInLesson } from '../../shared/course/lesson-outlines.ts';
import { ALL_PUZZLES } from '../../shared/puzzles/puzzles.ts';

const idsOf = (items: readonly Pick<Item, 'id'>[]) => items.map(({ id }) => id);
const CORE = ITEMS.filter(({ core }) => core);

describe('the course', () => {
  test('has every puzzle and lesson, each under an id of its own', () => {
    expect(new Set(idsOf(ITEMS)).size).toBe(ITEMS.length);
    expect(new Set(idsOf(ITEMS.filter(({ kind }) => kind === 'puzzle')))).toEqual(new Set(ALL_PUZZLES));
    expect(ALL_LESSONS.map(({ id }) => id).slice(0, -2)).toEqual(idsOf(ITEMS.filter(({ kind }) => kind === 'lesson')));
  });

  test('names the first role of each lesson without loading it', () => {
    for (const { id, seats } of ALL_LESSONS.slice(0, -2)) expect(roleInLesson(id), id).toBe(seats[0]);
  });

  test('keeps the core path short', () => {
    expect(standingOf(() => false).minutesLeft).toBeLessThanOrEqual(45);
  });

  test('gives only lessons a chapter title', () => {
    expect(['crossing', 'paxos', 'saboteur'].map((id) => chapterOfLesson(id)?.id)).toEqual([
      'highest',
      undefined,
      undefined,
    ]);
  });
});

describe('Next', () => {
  test('walks the core path, and names every optional item on the way', () => {
    const steps = CORE.map(({ id }) => after(id));
    expect(steps.map(({ next }) => next)).toEqual([...CORE.slice(1), null]);
    expect(steps.flatMap(({ skipped }) => skipped)).toEqual(ITEMS.filter(({ core }) => !core));
  });

  test('leads from an optional item to the item that follows it', () => {
    for (const [i, { id, core }] of ITEMS.entries()) {
      if (!core) expect(after(id)).toEqual({ next: ITEMS[i + 1] ?? null, skipped: [] });
    }
  });

  test('leads nowhere from outside the course', () => {
    expect(after('saboteur')).toEqual({ next: null, skipped: [] });
  });
});

test('Continue leads to the first gap in the core path, then to optional items, then nowhere', () => {
  expect(standingOf(() => false)).toMatchObject({ next: { id: 'replicas' }, started: false, done: 0 });
  expect(standingOf((id) => id === 'duel')).toMatchObject({ next: { id: 'replicas' }, started: true, done: 0 });
  expect(standingOf((id) => id !== 'two-armies' && id !== 'exam').next?.id).toBe('exam');
  expect(standingOf((id) => id !== 'duel')).toMatchObject({ next: { id: 'duel' }, done: CORE.length, minutesLeft: 0 });
  expect(standingOf(() => true).next).toBeNull();
});
