/** The paths through the course: where an item stands on its path, and where a student goes after it. */
import {
  FIRST_TRACK,
  isStillRequired,
  findItem,
  trackProgressOf,
  STORY,
  trackOf,
  TRACKS,
  type Chapter,
  type Item,
  type Track,
} from './course.ts';

/** Items that a student takes one after another. Every item of a track is on exactly one of its paths. */
export type Path = { readonly track: Track; readonly items: readonly Item[] } & (
  | { readonly kind: 'core' | 'story' }
  /** `extras`: the optional items of a chapter. `chapter`: its stretch of the core path. */
  | { readonly kind: 'extras' | 'chapter'; readonly chapter: Chapter }
);

const coreOf = ({ items }: Track | Chapter): readonly Item[] => items.filter((item) => item.core);

function chapterOf(item: Item, { chapters }: Track): Chapter | undefined {
  return chapters.find(({ items }) => items.includes(item));
}

function pathOf(item: Item, track: Track): Path {
  const chapter = chapterOf(item, track);
  if (item.core || chapter === undefined) return { kind: 'core', track, items: coreOf(track) };
  if (STORY.includes(item)) return { kind: 'story', track, items: STORY };
  return { kind: 'extras', track, chapter, items: chapter.items.filter((one) => !one.core && !STORY.includes(one)) };
}

interface PositionOnPath {
  readonly path: Path;
  /** Counts from 1. */
  readonly number: number;
  readonly count: number;
}

export function positionOnPath(item: Item): PositionOnPath {
  const path = pathOf(item, trackOf(item));
  return { path, number: path.items.indexOf(item) + 1, count: path.items.length };
}

export interface NextUp {
  /** An unfinished item. Null when there is none, and outside the course. */
  readonly next: Item | null;
  /** The track on which `next` is taken. */
  readonly track: Track;
  /** How `next` is reached: further along the same path, back to a skipped item, or by changing paths or tracks. */
  readonly way: 'ahead' | 'back' | 'elsewhere' | 'new-track';
  /** The path, or the chapter of the core path, that the student has finished and is leaving. */
  readonly finished: Path | null;
  /** The following item of a finished path, for a student who is going through it again. */
  readonly again: Item | null;
}

const NOWHERE: NextUp = { next: null, track: FIRST_TRACK, way: 'elsewhere', finished: null, again: null };

/**
 * Where a student goes after an item. They stay on its path until all of it is done, first going ahead and then back to
 * what they skipped. Then the track's core path comes first, its other paths after that, and other tracks last.
 */
export function nextInCourse(id: string | null, isDone: (id: string) => boolean): NextUp {
  const item = findItem(id);
  if (item === null) return NOWHERE;
  const { path, number } = positionOnPath(item);
  const { track } = path;
  const isBefore = (a: Item, b: Item): boolean => track.items.indexOf(a) < track.items.indexOf(b);
  const isAllDone = ({ items }: Path): boolean => items.every((one) => isDone(one.id));
  const left = (items: readonly Item[]): readonly Item[] => items.filter((one) => one !== item && !isDone(one.id));
  const nextOf = (items: readonly Item[]): Item | undefined =>
    left(items).find((one) => isBefore(item, one)) ?? left(items)[0];

  const coreGap = left(track.items).find((one) => isStillRequired(one, isDone));
  // After a scene that was played where the course page lists it, the student returns to the core path.
  const isDetour = path.kind === 'story' && coreGap === coreOf(track).find((one) => isBefore(item, one));
  const next = isDetour ? undefined : nextOf(path.items);
  if (next === undefined) {
    const other = coreGap ?? nextOf(track.items);
    return {
      ...NOWHERE,
      ...(other === undefined
        ? nextTrack((one) => one === item.id || isDone(one))
        : { track, next: left(pathOf(other, track).items)[0] ?? other }),
      finished: isAllDone(path) ? path : null,
      again: isAllDone(path) && !isDetour ? (path.items[number] ?? null) : null,
    };
  }

  const chapter = item.core ? coreChapterOf(item, track) : null;
  return {
    ...NOWHERE,
    next,
    track,
    way: isBefore(item, next) ? 'ahead' : 'back',
    finished: chapter !== null && isAllDone(chapter) ? chapter : null,
  };
}

function coreChapterOf(item: Item, track: Track): Path | null {
  const chapter = chapterOf(item, track);
  return chapter === undefined ? null : { kind: 'chapter', track, chapter, items: coreOf(chapter) };
}

/** The first track whose core path is unfinished, or else the first with anything left. */
export function nextTrack(isDone: (id: string) => boolean): Pick<NextUp, 'track' | 'next' | 'way'> | undefined {
  const ways = TRACKS.map((track) => ({ track, next: trackProgressOf(track, isDone).next, way: 'new-track' as const }));
  return (
    ways.find(({ next }) => next !== null && isStillRequired(next, isDone)) ?? ways.find(({ next }) => next !== null)
  );
}
