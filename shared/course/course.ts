/**
 * The course: chapters of lessons, puzzles and pages, in teaching order. A puzzle motivates a rule, and a lesson then
 * has the student carry it out. The core path is complete in itself, and every other item is optional.
 */
import { outlineOf, type LessonId } from './lesson-outlines.ts';
import type { PuzzleId } from '../puzzles/puzzles.ts';

export type PageId = 'replicas' | 'assemble' | 'why-highest' | 'replicated-log' | 'exam' | 'side-by-side';
export type ChapterId = 'problem' | 'choosing' | 'promises' | 'highest' | 'knowing' | 'failures' | 'systems' | 'commit';

export type Item = (
  | { readonly kind: 'lesson'; readonly id: LessonId }
  | { readonly kind: 'puzzle'; readonly id: PuzzleId }
  | { readonly kind: 'page'; readonly id: PageId }
  | { readonly kind: 'sandbox'; readonly id: 'sandbox' }
) & {
  /** An estimate for a first attempt. */
  readonly minutes: number;
  readonly core: boolean;
};

export interface Chapter {
  readonly id: ChapterId;
  readonly items: readonly Item[];
}

const lesson = (id: LessonId): Item => ({ kind: 'lesson', id, minutes: outlineOf(id).minutes, core: false });
const puzzle = (id: PuzzleId): Item => ({ kind: 'puzzle', id, minutes: 3, core: false });
const page = (id: PageId, minutes: number): Item => ({ kind: 'page', id, minutes, core: false });
const sandbox: Item = { kind: 'sandbox', id: 'sandbox', minutes: 5, core: false };
const core = (item: Item): Item => ({ ...item, core: true });

/** The two halves of one lesson: the same raid under each protocol. The page `side-by-side` compares their replays. */
export const ONE_RAID = ['one-raid', 'same-raid'] as const satisfies readonly LessonId[];

export const CHAPTERS: readonly Chapter[] = [
  { id: 'problem', items: [core(page('replicas', 1)), lesson('two-armies')] },
  {
    id: 'choosing',
    items: [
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
      core(lesson('one-general')),
      lesson('one-officer'),
      lesson('one-after-another'),
    ],
  },
  {
    id: 'highest',
    items: [
      core(puzzle('first-report')),
      core(puzzle('same-number')),
      core(lesson('crossing')),
      lesson('stubborn-officer'),
      core(puzzle('paxos')),
    ],
  },
  {
    id: 'knowing',
    items: [core(lesson('no-general-knows')), lesson('retry'), lesson('vanished'), lesson('overtaken')],
  },
  {
    id: 'failures',
    items: [
      puzzle('count-copies'),
      lesson('ghost-letter'),
      lesson('sleeping-officer'),
      puzzle('memory-only'),
      lesson('lost-notebook'),
      puzzle('paxos-stall'),
      lesson('duel'),
      lesson('five-armies'),
      lesson('red-army'),
      sandbox,
    ],
  },
  {
    id: 'systems',
    items: [
      core(page('assemble', 2)),
      core(page('why-highest', 2)),
      core(page('replicated-log', 2)),
      core(page('exam', 3)),
    ],
  },
  {
    id: 'commit',
    items: [
      puzzle('majority-commit'),
      lesson('all-or-none'),
      puzzle('leave-after-yes'),
      lesson('yes-is-a-promise'),
      lesson('the-notebook'),
      ...ONE_RAID.map(lesson),
      page('side-by-side', 2),
    ],
  },
];

export const ITEMS: readonly Item[] = CHAPTERS.flatMap(({ items }) => items);

export function itemWith(id: string | null): Item | null {
  return ITEMS.find((item) => item.id === id) ?? null;
}

/** Lessons outside the course come last. */
export function inCourseOrder<Lesson extends { readonly id: string }>(lessons: readonly Lesson[]): readonly Lesson[] {
  const placeOf = ({ id }: Lesson): number => {
    const place = ITEMS.findIndex((item) => item.id === id);
    return place === -1 ? ITEMS.length : place;
  };
  return lessons.toSorted((a, b) => placeOf(a) - placeOf(b));
}

/** The chapter that has this lesson. Null for any other id, even if a custom lesson shares it with a puzzle. */
export function chapterOfLesson(id: string): Chapter | null {
  return CHAPTERS.find(({ items }) => items.some((item) => item.kind === 'lesson' && item.id === id)) ?? null;
}

export function addressOf({ kind, id }: Item): string {
  return { lesson: `/lessons/${id}`, puzzle: `/puzzles/${id}`, page: `/course/${id}`, sandbox: '/sandbox' }[kind];
}

/**
 * Where a student goes after an item. A core item leads to the next core item, past the optional ones in `skipped`,
 * and an optional item leads to whatever follows it. `next` is null after the last item, and outside the course.
 */
export function after(id: string | null): { readonly next: Item | null; readonly skipped: readonly Item[] } {
  const item = itemWith(id);
  const rest = item === null ? [] : ITEMS.slice(ITEMS.indexOf(item) + 1);
  const next = rest.find((other) => other.core || item?.core === false) ?? null;
  return { next, skipped: next === null ? rest : rest.slice(0, rest.indexOf(next)) };
}

export function minutesOf(items: readonly Item[]): number {
  return items.reduce((sum, { minutes }) => sum + minutes, 0);
}

export interface Standing {
  /** The first unfinished core item, or else the first unfinished optional one. Null when nothing is left. */
  readonly next: Item | null;
  /** True once any item is done. */
  readonly started: boolean;
  /** How many core items are done, out of `count`. */
  readonly done: number;
  readonly count: number;
  readonly minutesLeft: number;
}

/** How far a student is along the core path. */
export function standingOf(isDone: (id: string) => boolean): Standing {
  const unfinished = ITEMS.filter(({ id }) => !isDone(id));
  const left = unfinished.filter((item) => item.core);
  const count = ITEMS.filter((item) => item.core).length;
  return {
    next: left[0] ?? unfinished[0] ?? null,
    started: unfinished.length < ITEMS.length,
    done: count - left.length,
    count,
    minutesLeft: minutesOf(left),
  };
}
