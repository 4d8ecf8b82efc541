import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { CORE_PATH_EFFORT } from '#shared/learning/course/core-counts.ts';
import { minutesFor } from '#shared/learning/course/duration.ts';
import {
  chapterOfLesson,
  FIRST_TRACK,
  COURSE_ITEMS,
  trackProgressOf,
  TRACKS,
  type Item,
} from '#shared/learning/course/course.ts';
import { ALL_LESSONS } from '../../../support/built-in-lessons.ts';
import { roleInLesson } from '#shared/learning/course/lesson-outlines.ts';
import { allPuzzles } from '#shared/learning/puzzles/puzzles.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';

const idsOf = (items: readonly Pick<Item, 'id'>[]) => items.map(({ id }) => id);
const CORE = FIRST_TRACK.items.filter(({ core }) => core);

describe('the course', () => {
  test('has every puzzle and lesson, each under an id of its own', () => {
    expect(new Set(idsOf(COURSE_ITEMS)).size).toBe(COURSE_ITEMS.length);
    expect(new Set(idsOf(COURSE_ITEMS.filter(({ kind }) => kind === 'puzzle')))).toEqual(
      new Set(allPuzzles(ALL_PROTOCOLS)),
    );
    expect(ALL_LESSONS.map(({ id }) => id).slice(0, -2)).toEqual(
      idsOf(COURSE_ITEMS.filter(({ kind }) => kind === 'lesson')),
    );
  });

  test('names the first role of each lesson without loading it', () => {
    for (const { id, seats } of ALL_LESSONS.slice(0, -2)) expect(roleInLesson(id), id).toBe(seats[0]);
  });

  test('keeps each track’s core path within 45 minutes', () => {
    for (const track of TRACKS) expect(trackProgressOf(track, () => false).minutesLeft).toBeLessThanOrEqual(45);
  });

  test('gives only lessons a chapter title', () => {
    expect(['crossing', 'paxos', 'saboteur'].map((id) => chapterOfLesson(id)?.id)).toEqual([
      'promises',
      undefined,
      undefined,
    ]);
  });
});

describe('the estimated minutes', () => {
  test('of every core item of Paxos and Raft match the estimate from its content', () => {
    const computed = Object.entries(CORE_PATH_EFFORT).map(([id, counts]) => [id, counts && minutesFor(counts)]);
    const walked = COURSE_ITEMS.filter((item) => item.core && !TRACKS.at(-1).items.includes(item));
    expect(walked.map(({ id, minutes }) => [id, minutes])).toEqual(computed);
  });

  test('add time for reading, thinking, animations and mistakes', () => {
    expect(minutesFor({ presses: 264, words: 5300, filmSeconds: 0 })).toBe(61);
    expect(minutesFor({ presses: 0, words: 0, filmSeconds: 240 })).toBe(5);
  });

  test('are the same in the docs', () => {
    const { minutesLeft } = trackProgressOf(FIRST_TRACK, () => false);
    for (const [file, words] of [
      ['README.md', `core path of about ${minutesLeft} minutes`],
      ['docs/README.zh.md', `主线约 ${minutesLeft} 分钟`],
      ...TRACKS.map((track) => [
        'docs/players/course.md',
        `track=${track.id}\` | ${trackProgressOf(track, () => false).minutesLeft} |`,
      ]),
    ] as const) {
      expect(readFileSync(file, 'utf8').includes(words), `${file} says "${words}"`).toBe(true);
    }
  });
});

test.each(TRACKS.slice(0, 2))(
  'the manual counts the puzzles and the pages on the core path of $id',
  ({ id, items }) => {
    const numbers = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];
    // The manual names Paxos's last two steps separately.
    const counted = items.filter((item) => item.core && !['one-seat', 'summary'].includes(item.id));
    const count = (kind) => numbers[counted.filter((item) => item.kind === kind).length];
    const [row] = new RegExp(`track=${id}.*`).exec(readFileSync('docs/players/course.md', 'utf8'));
    expect(row.toLowerCase()).toContain(`${count('puzzle')} puzzles`);
    expect(row).toContain(`${count('page')} played pages`);
  },
);

test('Continue leads to the first gap in the core path, then to optional items, then nowhere', () => {
  expect(trackProgressOf(FIRST_TRACK, () => false)).toMatchObject({
    next: { id: 'replicas' },
    started: false,
    done: 0,
  });
  expect(trackProgressOf(FIRST_TRACK, (id) => id === 'duel')).toMatchObject({
    next: { id: 'replicas' },
    started: true,
    done: 0,
  });
  expect(trackProgressOf(FIRST_TRACK, (id) => id !== 'two-armies' && id !== 'workshop').next?.id).toBe('workshop');
  expect(trackProgressOf(FIRST_TRACK, (id) => id !== 'duel')).toMatchObject({
    next: { id: 'duel' },
    done: CORE.length,
    minutesLeft: 0,
  });
  expect(trackProgressOf(FIRST_TRACK, () => true).next).toBeNull();
});
