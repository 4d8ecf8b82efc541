/** Lays a recap out: a column for each step, a lane for each room or player, and a bar for each game. */
import { grouped } from '#shared/class/base/collections.ts';
import type { RecordId } from '#shared/class/base/people.ts';
import type { RuleMark } from '#shared/class/recap/game-digest.ts';
import type { TaughtStep } from '#shared/class/recap/taught-steps.ts';
import { traitsOf } from '#shared/class/meetings/agenda/step-traits.ts';
import type { RecapGame, RecapView } from '#shared/wire/recap-view.ts';

/** Times are in milliseconds since 1970. */
export interface Bar {
  readonly game: RecapGame;
  readonly from: number;
  readonly to: number;
}

export interface Column {
  /** Null for games that began outside any step, as an earlier release's may have. */
  readonly step: TaughtStep | null;
  readonly bars: readonly Bar[];
  /** The time that its bars span. */
  readonly from: number;
  readonly to: number;
}

/** A lane has a room's games or, in a class of one room, one player's. A null student stands for the bots. */
export interface Lane {
  readonly room: number;
  readonly student?: RecordId | null;
}

/** The class only passed through a step that was shorter than this. */
const SHORTEST_STEP_MS = 5000;
/** With more rooms, only the best few get a lane. */
export const MAX_LANES = 8;
const BEST_LANES = 6;

export function columnsOf({ steps, games }: Pick<RecapView, 'steps' | 'games'>): readonly Column[] {
  const withGames = steps.filter((step) => traitsOf(step).games !== null);
  const byStep = grouped(barsOf(games), ({ game }) => [withGames.findLast(({ at }) => at <= (game.at ?? 0)) ?? null]);
  return [null, ...steps].flatMap((step) => {
    const bars = byStep.get(step) ?? [];
    const isTelling = bars.length > 0 || step?.result !== undefined || (step?.lasted ?? 0) >= SHORTEST_STEP_MS;
    const from = Math.min(...bars.map((bar) => bar.from));
    return isTelling ? [{ step, bars, from, to: Math.max(from + 1, ...bars.map((bar) => bar.to)) }] : [];
  });
}

/** A game whose start wasn't recorded follows its room's last one. */
function barsOf(games: readonly RecapGame[]): readonly Bar[] {
  const ends = new Map<number, number>();
  return games.map((game) => {
    const from = Math.max(game.at ?? 0, ends.get(game.room) ?? 0);
    ends.set(game.room, from + game.lasted);
    return { game, from, to: from + game.lasted };
  });
}

/** Where a time lies in a column, from 0 to 1. */
export const shareOf = ({ from, to }: Column, time: number): number => (time - from) / (to - from);

export const roomsOf = (games: readonly RecapGame[]): readonly number[] =>
  [...new Set(games.map(({ room }) => room))].sort((a, b) => a - b);

export const playersOf = ({ seats }: RecapGame): readonly RecordId[] => Object.values(seats).flatMap((all = []) => all);

/** `marksOf` gives the marks that the filter lets through. The `pinned` rooms come before those with the gravest. */
export function lanesOf(
  games: readonly RecapGame[],
  marksOf: (game: RecapGame) => readonly RuleMark[],
  pinned: readonly number[],
): readonly Lane[] {
  const rooms = roomsOf(games);
  if (rooms.length <= MAX_LANES) return rooms.map((room) => ({ room }));
  const byRoom = grouped(games, ({ room }) => [room]);
  const worthOf = (room: number): number =>
    (byRoom.get(room) ?? []).flatMap(marksOf).reduce((sum, { kind }) => sum + (kind === 'decisive' ? 5 : 1), 0);
  const worths = new Map(rooms.map((room) => [room, worthOf(room)]));
  const gravest = rooms.toSorted((a, b) => (worths.get(b) ?? 0) - (worths.get(a) ?? 0));
  const best = [...new Set([...pinned.filter((room) => worths.has(room)), ...gravest])].slice(0, BEST_LANES);
  return rooms.filter((room) => best.includes(room)).map((room) => ({ room }));
}

export function playerLanesOf(games: readonly RecapGame[]): readonly Lane[] {
  const [room = 1] = roomsOf(games);
  const students = [...new Set(games.flatMap(playersOf))];
  const hasOthers = students.length === 0 || games.some(({ marks }) => marks.some(({ student }) => student === null));
  return [...students, ...(hasOthers ? [null] : [])].map((student) => ({ room, student }));
}

export function isInLane({ room, student }: Lane, game: RecapGame): boolean {
  return game.room === room && (student === undefined || student === null || playersOf(game).includes(student));
}

/** How many marks fall into each of `count` equal stretches of a column. */
export function marksOverTime(
  column: Column,
  marksOf: (game: RecapGame) => readonly RuleMark[],
  count: number,
): readonly number[] {
  const times = column.bars.flatMap(({ game, from }) => marksOf(game).map(({ at }) => from + at));
  const byStretch = grouped(times, (time) => [Math.min(count - 1, Math.floor(count * shareOf(column, time)))]);
  return Array.from({ length: count }, (_, i) => byStretch.get(i)?.length ?? 0);
}
