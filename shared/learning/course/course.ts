/**
 * The course: a track for each protocol, with chapters of lessons, puzzles and pages in teaching order. On a track's core
 * path, which is complete in itself, the student breaks and repairs plans. Every other item is optional.
 */
import { CORE_PATH_EFFORT } from './core-counts.ts';
import { minutesFor } from './duration.ts';
import { lessonOutlineOf, type LessonId } from './lesson-outlines.ts';
import type { PuzzleId } from '../puzzles/puzzles.ts';

export type PageId =
  | 'replicas'
  | 'who-knows'
  | 'argument'
  | 'why-highest'
  | 'one-round'
  | 'summary'
  | 'one-seat'
  | 'replicated-log'
  | 'exam'
  | 'last-seat'
  | 'quiet-term'
  | 'two-endings'
  | 'log-repair'
  | 'split-vote'
  | 'raft-paper'
  | 'side-by-side';
/** Paxos's finale and its challenges, and Raft's workshop. */
export type WorkshopId = 'workshop' | 'one-acceptance' | 'never-raise' | 'trust-first' | 'raft-workshop';
export type ChapterId =
  | 'choosing'
  | 'promises'
  | 'knowing'
  | 'systems'
  | 'finale'
  | 'leaders'
  | 'logs'
  | 'building'
  | 'commit';

export type Item = (
  | { readonly kind: 'lesson'; readonly id: LessonId }
  | { readonly kind: 'puzzle'; readonly id: PuzzleId }
  | { readonly kind: 'page'; readonly id: PageId }
  | { readonly kind: 'workshop'; readonly id: WorkshopId }
  | { readonly kind: 'sandbox'; readonly id: 'sandbox' }
) & {
  /** The duration of a first attempt. It is computed from the item's measured counts if it has any, and is otherwise a guess. */
  readonly minutes: number;
  readonly core: boolean;
  /** The stored id of the page that ended this track before the item joined its core path. */
  readonly formerEnd?: string;
};

export interface Chapter {
  readonly id: ChapterId;
  readonly items: readonly Item[];
}

export interface Track {
  readonly id: 'paxos' | 'raft' | 'two-phase-commit';
  readonly chapters: readonly Chapter[];
  readonly items: readonly Item[];
}

const lesson = (id: LessonId): Item => ({ kind: 'lesson', id, minutes: lessonOutlineOf(id).minutes, core: false });
const puzzle = (id: PuzzleId): Item => ({ kind: 'puzzle', id, minutes: 4, core: false });
const page = (id: PageId): Item => ({ kind: 'page', id, minutes: 4, core: false });
const workshop = (id: WorkshopId): Item => ({ kind: 'workshop', id, minutes: 3, core: false });
const sandbox: Item = { kind: 'sandbox', id: 'sandbox', minutes: 5, core: false };

/** Marks an item as core. It keeps its guessed duration until the course benchmark has measured it. */
function core(item: Item): Item {
  const counts = CORE_PATH_EFFORT[item.id];
  return { ...item, minutes: counts === undefined ? item.minutes : minutesFor(counts), core: true };
}

/** The two halves of one lesson: the same raid under each protocol. The page `side-by-side` compares their replays. */
export const RAID_LESSONS = ['one-raid', 'same-raid'] as const satisfies readonly LessonId[];

const FIRST_SCENE = lesson('one-after-another');
const SECOND_SCENE = lesson('crossing');
/** The two scenes of the story that the game tells. They are the only optional items that are listed on the core path. */
export const STORY: readonly Item[] = [FIRST_SCENE, SECOND_SCENE];

function defineTrack(id: Track['id'], chapters: readonly Chapter[]): Track {
  return { id, chapters, items: chapters.flatMap(({ items }) => items) };
}

/** A core item that is not required of students who had won Paxos's workshop before the item was added. */
const addedCore = (item: Item): Item => ({ ...core(item), formerEnd: 'workshop' });

export const FIRST_TRACK = defineTrack('paxos', [
  {
    id: 'choosing',
    items: [
      core(page('replicas')),
      lesson('two-armies'),
      core(puzzle('accept-everything')),
      core(puzzle('first-order-wins')),
      core(puzzle('no-report')),
      core(puzzle('one-reply')),
    ],
  },
  {
    id: 'promises',
    items: [
      core(puzzle('no-promise')),
      lesson('one-general'),
      lesson('one-officer'),
      FIRST_SCENE,
      core(puzzle('first-report')),
      addedCore(page('argument')),
      SECOND_SCENE,
      lesson('stubborn-officer'),
      page('why-highest'),
    ],
  },
  {
    id: 'knowing',
    items: [
      core(page('who-knows')),
      puzzle('same-number'),
      lesson('no-general-knows'),
      lesson('retry'),
      lesson('vanished'),
      lesson('overtaken'),
    ],
  },
  {
    id: 'systems',
    items: [
      puzzle('count-copies'),
      lesson('ghost-letter'),
      lesson('sleeping-officer'),
      core(puzzle('memory-only')),
      lesson('lost-notebook'),
      puzzle('paxos-stall'),
      lesson('duel'),
      lesson('five-armies'),
      lesson('red-army'),
    ],
  },
  {
    id: 'finale',
    items: [
      addedCore(page('one-round')),
      core(workshop('workshop')),
      addedCore(page('one-seat')),
      addedCore(page('summary')),
      page('replicated-log'),
      page('exam'),
      puzzle('paxos'),
      workshop('one-acceptance'),
      workshop('never-raise'),
      workshop('trust-first'),
      puzzle('late-promise'),
      puzzle('reused-number'),
      puzzle('unraised-promise'),
      sandbox,
    ],
  },
]);

/** A core item that is not required of students who finished Raft's track before the item was added. */
const lateCore = (item: Item): Item => ({ ...core(item), formerEnd: 'raft-and-paxos' });

const RAFT_TRACK = defineTrack('raft', [
  {
    id: 'leaders',
    items: [
      core(page('last-seat')),
      core(page('quiet-term')),
      core(puzzle('two-leaders')),
      lateCore(page('split-vote')),
      core(puzzle('march-at-once')),
      core(puzzle('old-leader')),
    ],
  },
  {
    id: 'logs',
    items: [
      core(puzzle('patchwork')),
      lateCore(page('log-repair')),
      core(puzzle('empty-handed')),
      core(puzzle('longest-log')),
      core(puzzle('late-copy')),
      core(puzzle('figure-8')),
      lateCore(page('two-endings')),
    ],
  },
  {
    id: 'building',
    items: [
      lateCore(workshop('raft-workshop')),
      page('raft-paper'),
      puzzle('forgotten-vote'),
      puzzle('cleared-vote'),
      puzzle('late-vote'),
      puzzle('unsaved-log'),
      puzzle('blind-march'),
    ],
  },
]);

const COMMIT_TRACK = defineTrack('two-phase-commit', [
  {
    id: 'commit',
    items: [
      puzzle('majority-commit'),
      lesson('all-or-none'),
      puzzle('leave-after-yes'),
      lesson('yes-is-a-promise'),
      lesson('the-notebook'),
      ...RAID_LESSONS.map(lesson),
      page('side-by-side'),
    ].map(core),
  },
]);

export const TRACKS: readonly Track[] = [FIRST_TRACK, RAFT_TRACK, COMMIT_TRACK];
export const CHAPTERS: readonly Chapter[] = TRACKS.flatMap(({ chapters }) => chapters);
export const COURSE_ITEMS: readonly Item[] = TRACKS.flatMap(({ items }) => items);

export function trackWith(id: string | null): Track | undefined {
  return TRACKS.find((track) => track.id === id);
}

export function trackOf(item: Item): Track {
  return TRACKS.find(({ items }) => items.includes(item)) ?? FIRST_TRACK;
}

export const isFinale = (item: Item): boolean => item.core && item.kind === 'workshop';

/** Links and stored progress may know an item by an older id. */
export const FORMER_IDS: ReadonlyMap<string, string> = new Map([
  ['workshop', 'assemble'],
  ['raft-paper', 'raft-and-paxos'],
  // Paxos's opening item covers all of Raft's, so it counts for both. The reverse isn't true.
  ['last-seat', 'replicas'],
]);

/** If two items match the id, the one on `track` is preferred. */
export function findItem(id: string | null, track = FIRST_TRACK): Item | null {
  return [...track.items, ...COURSE_ITEMS].find((item) => item.id === id || FORMER_IDS.get(item.id) === id) ?? null;
}

/** Null for a lesson outside the course, even if it shares its id with a puzzle. */
export function lessonItem(id: string): Item | null {
  return COURSE_ITEMS.find((item) => item.kind === 'lesson' && item.id === id) ?? null;
}

/** Lessons outside the course come last. */
export function inCourseOrder<Lesson extends { readonly id: string }>(lessons: readonly Lesson[]): readonly Lesson[] {
  const rankOf = ({ id }: Lesson): number => {
    const nth = COURSE_ITEMS.findIndex((item) => item.id === id);
    return nth === -1 ? COURSE_ITEMS.length : nth;
  };
  return lessons.toSorted((a, b) => rankOf(a) - rankOf(b));
}

/** The chapter that has this lesson. Null for any other id, even if a custom lesson shares it with a puzzle. */
export function chapterOfLesson(id: string): Chapter | null {
  return CHAPTERS.find(({ items }) => items.some((item) => item.kind === 'lesson' && item.id === id)) ?? null;
}

export function itemAddress({ kind, id }: Item): string {
  if (kind === 'sandbox') return '/sandbox';
  return `/${{ lesson: 'lessons', puzzle: 'puzzles', page: 'course', workshop: 'course' }[kind]}/${id}`;
}

/** The course page, open at this item's track. Without an item, it opens at the student's latest track. */
export function courseAddress(item: Item | null): string {
  return item === null ? '/lessons' : `/lessons?track=${trackOf(item).id}`;
}

function minutesOf(items: readonly Item[]): number {
  return items.reduce((sum, { minutes }) => sum + minutes, 0);
}

/** Progress stores this id if the student reached the item's `formerEnd` only after the item had joined the path. */
export const dueIdOf = ({ id }: Item): string => `${id}-due`;

/** The items whose `formerEnd` is still in the course, so that finishing it no longer ends the track. */
export const FOLLOW_UPS: readonly Item[] = COURSE_ITEMS.filter(({ formerEnd }) =>
  COURSE_ITEMS.some(({ id }) => id === formerEnd),
);

/** Whether the student must still do this item to finish its track. */
export function isStillRequired(item: Item, isDone: (id: string) => boolean): boolean {
  const hadFinished = item.formerEnd !== undefined && isDone(item.formerEnd) && !isDone(dueIdOf(item));
  return item.core && !isDone(item.id) && !hadFinished;
}

export interface TrackProgress {
  /** The first required item that isn't done, or else an unfinished optional one after the core path. Null when nothing is left. */
  readonly next: Item | null;
  readonly started: boolean;
  /** How many core items are done, out of `count`. */
  readonly done: number;
  readonly count: number;
  readonly minutesLeft: number;
}

export function trackProgressOf({ items }: Track, isDone: (id: string) => boolean): TrackProgress {
  const unfinished = items.filter(({ id }) => !isDone(id));
  const left = items.filter((item) => isStillRequired(item, isDone));
  const done = items.filter((item) => item.core && isDone(item.id)).length;
  const isDoneElsewhere = (id: string): boolean =>
    COURSE_ITEMS.some((other) => other.id === FORMER_IDS.get(id) && isDone(other.id));
  const end = items.findLastIndex(({ core }) => core);
  const onward = unfinished.find((item) => item.core || items.indexOf(item) > end);
  return {
    next: left[0] ?? onward ?? unfinished[0] ?? null,
    started: items.some(({ id }) => isDone(id) && !isDoneElsewhere(id)),
    done,
    count: done + left.length,
    minutesLeft: minutesOf(left),
  };
}
