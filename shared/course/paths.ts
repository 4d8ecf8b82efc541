/** The paths through the course: where an item stands on its path, and where a student goes after it. */
import { CHAPTERS, ITEMS, itemWith, STORY, type Chapter, type Item } from './course.ts';

/** Items that a student takes one after another. Every item is on exactly one path. */
export type Path = { readonly items: readonly Item[] } & (
  | { readonly kind: 'core' | 'story' }
  /** `extras`: the optional items of a chapter of the core path. `chapter`: a whole chapter that stands alone. */
  | { readonly kind: 'extras' | 'chapter'; readonly chapter: Chapter }
);

const CORE_PATH: Path = { kind: 'core', items: ITEMS.filter((item) => item.core) };

export const PATHS: readonly Path[] = [
  CORE_PATH,
  { kind: 'story', items: STORY },
  ...CHAPTERS.map((chapter): Path => {
    const items = chapter.items.filter((item) => !item.core && !STORY.includes(item));
    return { kind: items.length < chapter.items.length ? 'extras' : 'chapter', chapter, items };
  }),
];

interface Place {
  readonly path: Path;
  /** Counts from 1. */
  readonly number: number;
  readonly count: number;
}

export function placeOf(item: Item): Place {
  const path = PATHS.find(({ items }) => items.includes(item)) ?? CORE_PATH;
  return { path, number: path.items.indexOf(item) + 1, count: path.items.length };
}

export interface Onward {
  /** An unfinished item. Null when there is none, and outside the course. */
  readonly next: Item | null;
  /** How `next` is reached: further along the same path, back to a skipped item, or by changing paths. */
  readonly way: 'ahead' | 'back' | 'elsewhere';
  /** The path, or the chapter of the core path, that the student has finished and is leaving. */
  readonly finished: Path | null;
  /** An unfinished scene of the story that `next` passes. */
  readonly scene: Item | null;
  /** The following item of a finished path, for a student who is going through it again. */
  readonly again: Item | null;
}

const NOWHERE: Onward = { next: null, way: 'elsewhere', finished: null, scene: null, again: null };

const isBefore = (a: Item, b: Item): boolean => ITEMS.indexOf(a) < ITEMS.indexOf(b);

/**
 * Where a student goes after an item. They stay on its path until all of it is done, first going ahead and then back to
 * what they skipped. Then the core path comes first, and any other path after that.
 */
export function after(id: string | null, isDone: (id: string) => boolean): Onward {
  const item = itemWith(id);
  if (item === null) return NOWHERE;
  const { path, number } = placeOf(item);
  const isAllDone = ({ items }: Path): boolean => items.every((one) => isDone(one.id));
  const left = (items: readonly Item[]): readonly Item[] => items.filter((one) => one !== item && !isDone(one.id));
  const nextOf = (items: readonly Item[]): Item | undefined =>
    left(items).find((one) => isBefore(item, one)) ?? left(items)[0];

  const [coreGap] = left(CORE_PATH.items);
  // A scene that was taken where the core path offers it is only a detour.
  const isDetour = path.kind === 'story' && coreGap === CORE_PATH.items.find((one) => isBefore(item, one));
  const next = isDetour ? undefined : nextOf(path.items);
  if (next === undefined) {
    const other = nextOf(ITEMS);
    return {
      ...NOWHERE,
      next: coreGap ?? (other && left(placeOf(other).path.items)[0]) ?? null,
      finished: isAllDone(path) ? path : null,
      again: isAllDone(path) && !isDetour ? (path.items[number] ?? null) : null,
    };
  }

  const chapter = item.core ? coreChapterOf(item) : null;
  return {
    ...NOWHERE,
    next,
    way: isBefore(item, next) ? 'ahead' : 'back',
    finished: chapter !== null && isAllDone(chapter) ? chapter : null,
    scene: left(STORY).find((scene) => isBefore(item, scene) && isBefore(scene, next)) ?? null,
  };
}

/** The stretch of the core path that lies in this item's chapter. */
function coreChapterOf(item: Item): Path | null {
  const chapter = CHAPTERS.find(({ items }) => items.includes(item));
  return chapter === undefined ? null : { kind: 'chapter', chapter, items: chapter.items.filter((one) => one.core) };
}
