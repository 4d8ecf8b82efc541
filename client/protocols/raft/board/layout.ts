/** Chooses what the board shows in the room that it has: which steps, which letters, and where the places lie. */
import type { Point } from '#client/ui/board/hill.ts';
import type { EntryView, LetterView, ServerView } from './view.ts';

type Entries = readonly EntryView[];

const longest = (lists: readonly Entries[]): number => Math.max(0, ...lists.map(({ length }) => length));
const routesOf = (servers: readonly ServerView[]): readonly Entries[] => servers.map(({ route = [] }) => route);
const logsOf = (servers: readonly ServerView[]): readonly Entries[] => servers.map(({ log }) => log);
const range = (first: number, length: number): readonly number[] => Array.from({ length }, (_, i) => first + i);

function placesAt(lists: readonly Entries[], step: number): Entries {
  const entries = lists.flatMap((list) => list[step - 1] ?? []);
  return entries.filter(({ place }, index) => entries.findIndex((one) => one.place === place) === index);
}

const forkIn = (lists: readonly Entries[]): number | undefined =>
  range(1, longest(lists)).find((step) => placesAt(lists, step).length > 1);

export const firstDivergentStep = (servers: readonly ServerView[]): number | undefined => forkIn(routesOf(servers));

export const lastStep = (servers: readonly ServerView[]): number => longest([...logsOf(servers), ...routesOf(servers)]);

export const MIN_STEPS_SHOWN = 2;
/** A longer log shows at least this many steps at a time, because the first and the last are paging buttons. */
const SHORTEST_PAGE = 3;

/** At most `room` steps to show: from the `chosen` one, or else where the servers disagree, or else the last ones. */
export function stepsShown(servers: readonly ServerView[], room: number, chosen?: number): readonly number[] {
  const all = Math.max(MIN_STEPS_SHOWN, lastStep(servers));
  const count = Math.min(all, Math.max(SHORTEST_PAGE, room));
  const first = chosen ?? (firstDivergentStep(servers) ?? forkIn(logsOf(servers)) ?? all) - 1;
  return range(Math.max(1, Math.min(first, all - count + 1)), count);
}

/** Splits letters into those shown and a pile, which takes one slot. Idle letters are piled, then the earliest terms' if needed. */
export function foldLetters(
  letters: readonly LetterView[],
  slots: number,
  hinted: string | undefined,
): Readonly<Record<'shown' | 'piled', readonly LetterView[]>> {
  const live = letters.filter(({ id, state }) => state !== 'idle' || id === hinted);
  const hasPile = live.length < letters.length || live.length > slots;
  const kept = live
    .toSorted((a, b) => Number(b.id === hinted) - Number(a.id === hinted) || b.term - a.term)
    .slice(0, slots - Number(hasPile));
  const piled = [...live, ...letters.filter((one) => !live.includes(one))].filter((one) => !kept.includes(one));
  return { shown: live.filter((one) => kept.includes(one)), piled };
}

/** In a letter's own ems: its width, and its height with three lines and with four. */
const LETTER = { width: 6.5, low: 3.5, tall: 4.7 };
/** A gate's margins, in the board's ems. */
const MARGIN = 0.4;
/** A pile that lies under the letters, in the board's ems. */
const STRIP = 2;
/** A gate gets a third column only if its letters can stay at this scale. */
const READABLE = 1.1;
/** The most that letters are enlarged by. */
const LARGEST = 1.4;

const columnsIn = (width: number): number => Math.max(2, Math.floor(width / LETTER.width / READABLE));

/** How many letters fit a gate of this size in ems. */
export const letterCapacity = (width: number, height: number): number =>
  columnsIn(width) * (height < 2 * (LETTER.low + MARGIN) ? 1 : 2);

interface Fit {
  readonly columns: number;
  readonly scale: number;
  /** There is room for only three lines. */
  readonly isLow: boolean;
  readonly isPileBelow: boolean;
}

/** Makes `count` letters as large as their gate allows. */
export function fitLetters(width: number, height: number, count: number, hasPile: boolean): Fit {
  const isNarrow = width < 2 * LETTER.width * READABLE;
  const columns = isNarrow && count === 1 && (!hasPile || letterCapacity(width, height) > 2) ? 1 : columnsIn(width);
  const isPileBelow = hasPile && count === columns;
  const high = (height - MARGIN - (isPileBelow ? STRIP : 0)) / Math.max(1, Math.ceil(count / columns));
  const isLow = high < LETTER.tall * READABLE;
  const scale = Math.min(LARGEST, (width - MARGIN) / columns / LETTER.width, high / (isLow ? LETTER.low : LETTER.tall));
  return { columns, scale: Math.max(1, scale), isLow, isPileBelow };
}

interface Site extends Point, EntryView {
  readonly step: number;
  readonly isReached: boolean;
}

interface Country {
  /** The steps that lie behind `start`, off the map. */
  readonly skipped: number;
  readonly start: Point;
  readonly sites: readonly Site[];
  /** For each server, the path that it has marched and the path that its log plans, both from `start`. */
  readonly ways: readonly Readonly<Record<'marched' | 'planned', readonly Point[]>>[];
}

/** The least room for a step, in the map's units like the next three. */
const STRIDE = 78;
/** The least room for a branch. */
const LANE = 20;
/** The margin for armies. */
const ARMY = 16;
/** The margin for a name. */
const NAME = 58;

/** Lays out the map. Steps run from left to right, and the road forks wherever one step has several places. */
export function layOutMap(servers: readonly ServerView[], width: number, height: number): Country {
  const routes = routesOf(servers);
  const start = { x: ARMY * (servers.length + 1), y: height / 2 };
  const length = width - start.x - NAME;
  const count = Math.max(1, Math.min(lastStep(servers), Math.max(2, Math.floor(length / STRIDE))));
  const skipped = Math.max(0, (firstDivergentStep(servers) ?? longest(routes)) - count);
  const sites = range(skipped + 1, count).flatMap((step) => {
    const reached = placesAt(routes, step);
    const places = placesAt([...routes, ...logsOf(servers)], step)
      .slice(0, Math.max(reached.length, Math.floor(height / LANE)))
      .toSorted((a, b) => (a.place ?? -1) - (b.place ?? -1));
    const bend = places.length === 1 ? (-1) ** step * 0.12 : 0;
    return places.map((entry, lane) => ({
      ...entry,
      step,
      isReached: reached.includes(entry),
      x: start.x + (length * (step - skipped)) / Math.max(1.15, count),
      y: height * ((lane + 0.5) / places.length + bend),
    }));
  });
  function wayOf(entries: Entries): readonly Point[] {
    const named = sites.filter(({ step, place }) => entries[step - 1]?.place === place);
    return [start, ...named.filter(({ step }, index) => step === skipped + index + 1)];
  }
  const ways = servers.map(({ log, route = [] }) => ({ marched: wayOf(route), planned: wayOf(log) }));
  return { skipped, start, sites, ways };
}

/** A road turns in this first part of each step, and runs level where the armies stand. */
const TURN = 0.6;

export function roadHeightAt(way: readonly Point[], x: number): number {
  const from = way.findLast((one) => one.x <= x);
  const to = way.find((one) => one.x > x);
  if (from === undefined || to === undefined) return (from ?? to)?.y ?? 0;
  const t = Math.min(1, (x - from.x) / (to.x - from.x) / TURN);
  return from.y + (to.y - from.y) * t * t * (3 - 2 * t);
}

/** A way's road from the map's left edge up to `end`, as an SVG path. */
export function mapRoadPath(way: readonly Point[], end = way.at(-1)?.x ?? 0): string {
  const xs = [...range(0, Math.ceil(end / 4)).map((i) => 4 * i), end];
  return `M${xs.map((x) => `${x.toFixed(1)} ${roadHeightAt(way, x).toFixed(1)}`).join('L')}`;
}
