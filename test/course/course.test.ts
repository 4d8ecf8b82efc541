import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { CORE_COUNTS } from '../../shared/course/core-counts.ts';
import { minutesFor } from '../../shared/course/duration.ts';
import { after, chapterOfLesson, CHAPTERS, ITEMS, standingOf, type Item } from '../../shared/course/course.ts';
import { ALL_LESSONS } from '../support/built-in-lessons.ts';
import { roleInLesson } from '../../shared/course/lesson-outlines.ts';
import { allPuzzles } from '../../shared/puzzles/puzzles.ts';
import { PROTOCOLS } from '../../shared/registry.ts';

const idsOf = (items: readonly Pick<Item, 'id'>[]) => items.map(({ id }) => id);
const CORE = ITEMS.filter(({ core }) => core);

describe('the course', () => {
  test('has every puzzle and lesson, each under an id of its own', () => {
    expect(new Set(idsOf(ITEMS)).size).toBe(ITEMS.length);
    expect(new Set(idsOf(ITEMS.filter(({ kind }) => kind === 'puzzle')))).toEqual(new Set(allPuzzles(PROTOCOLS)));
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
      'promises',
      undefined,
      undefined,
    ]);
  });
});

describe('the minutes', () => {
  test('of every core item come from its counts', () => {
    const computed = Object.entries(CORE_COUNTS).map(([id, counts]) => [id, counts && minutesFor(counts)]);
    expect(CORE.map(({ id, minutes }) => [id, minutes])).toEqual(computed);
  });

  test('allow for reading, thinking, films and wrong turns', () => {
    expect(minutesFor({ presses: 264, words: 5300, filmSeconds: 0 })).toBe(61);
    expect(minutesFor({ presses: 0, words: 0, filmSeconds: 240 })).toBe(5);
  });

  test('are the same in the docs', () => {
    const { minutesLeft } = standingOf(() => false);
    const commit = CHAPTERS.at(-1)?.items.reduce((sum, { minutes }) => sum + minutes, 0);
    for (const [file, words] of [
      ['README.md', `core path of about ${minutesLeft} minutes`],
      ['README.zh.md', `主线约 ${minutesLeft} 分钟`],
      ['docs/course.md', `core path takes about ${minutesLeft} minutes`],
      ['docs/course.md', `an estimated ${commit} minutes`],
    ] as const) {
      expect(readFileSync(file, 'utf8').includes(words), `${file} says "${words}"`).toBe(true);
    }
  });
});

describe('Next', () => {
  const doneOf =
    (...done: readonly string[]) =>
    (id: string) =>
      done.includes(id);
  const coreBefore = (id: string) => idsOf(CORE.slice(0, idsOf(CORE).indexOf(id)));
  const last = CORE.at(-1)?.id ?? '';

  test('walks the core path, and offers only the story’s scenes, once each', () => {
    const steps = CORE.map(({ id }) => ({ id, ...after(id, doneOf(...coreBefore(id), id)) }));
    expect(steps.slice(0, -1).map(({ next }) => next)).toEqual(CORE.slice(1));
    expect(steps.at(-1)?.next).toBe(ITEMS[idsOf(ITEMS).indexOf(last) + 1]);
    expect(steps.flatMap(({ id, scene }) => (scene === null ? [] : [[id, scene.id]]))).toEqual([
      ['no-promise', 'one-after-another'],
      ['first-report', 'crossing'],
    ]);
  });

  test('never leads to a finished item, or to the one just left', () => {
    for (const { id } of ITEMS) {
      for (const gap of ITEMS) {
        const { next, scene } = after(id, (other) => other !== gap.id && other !== id);
        const isDue = gap.id !== id && (gap.core || idsOf(ITEMS).indexOf(id) < ITEMS.indexOf(gap));
        expect({ next, scene }, `${id}, ${gap.id}`).toEqual({ next: isDue ? gap : null, scene: null });
      }
    }
  });

  test('returns to a skipped core item at the end of the path, before any optional one', () => {
    const done = doneOf(...coreBefore('exam').filter((id) => id !== 'no-report'));
    expect([after('exam', done).next?.id, after(last, (id) => done(id) || id === 'exam').next?.id]).toEqual([
      last,
      'no-report',
    ]);
  });

  test('leads from a scene of the story to where the student left the core path', () => {
    const onPath = after('one-after-another', doneOf(...coreBefore('first-report')));
    expect(onPath).toMatchObject({ next: { id: 'first-report' }, scene: null });
    expect(after('one-after-another', doneOf())).toMatchObject({ next: { id: 'replicas' }, scene: { id: 'crossing' } });
  });

  test('leads from any other optional item to the unfinished item that follows it', () => {
    expect(after('one-general', doneOf()).next?.id).toBe('one-officer');
    expect(after('all-or-none', doneOf('leave-after-yes')).next?.id).toBe('yes-is-a-promise');
  });

  test('leads nowhere from outside the course', () => {
    expect(after('saboteur', doneOf())).toEqual({ next: null, scene: null });
  });
});

test('Continue leads to the first gap in the core path, then to optional items, then nowhere', () => {
  expect(standingOf(() => false)).toMatchObject({ next: { id: 'replicas' }, started: false, done: 0 });
  expect(standingOf((id) => id === 'duel')).toMatchObject({ next: { id: 'replicas' }, started: true, done: 0 });
  expect(standingOf((id) => id !== 'two-armies' && id !== 'exam').next?.id).toBe('exam');
  expect(standingOf((id) => id !== 'duel')).toMatchObject({ next: { id: 'duel' }, done: CORE.length, minutesLeft: 0 });
  expect(standingOf(() => true).next).toBeNull();
});
