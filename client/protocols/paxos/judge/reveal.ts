/** The timeline of a battle's reveal. It depends on the game alone, so every page shows the same scene at the same moment. */
import type { DawnSummary } from '#shared/protocols/paxos/account/dawn.ts';
import { countCells, hasLinkCell, type Row, type Table } from '#shared/protocols/paxos/table/table.ts';
import { attackWaves, type DawnBattle } from '#client/ui/board/battle.ts';

/**
 *  trick   the red army's trick is drawn on the roads
 *  fog     every row lies face down
 *  row     `turned` rows are face up, and the line speaks of the row at `told`, which is -1 before the first
 *  link    the general who links two rounds is outlined
 *  charge  the armies of one hour set out, or have met the red army
 *  known   in place of a charge that nobody ordered, the armies wait on their hills, each under the time that it knows
 *  moral   the same picture, with the moral of the story's scene
 */
export type RevealShot =
  | { readonly type: 'trick' | 'fog' | 'link' | 'known' | 'moral' }
  | { readonly type: 'row'; readonly turned: number; readonly told: number }
  | { readonly type: 'charge'; readonly wave: number; readonly charging: boolean };

export interface RevealTimeline {
  /** Each with the time at which it ends, in milliseconds. */
  readonly shots: readonly (RevealShot & { readonly ends: number })[];
  readonly told: Table;
}

/** Durations in milliseconds. The rows that aren't narrated share `SILENT`. A longer reveal is sped up to last `LONGEST`. */
const TRICK = 3400;
const FOG = 1400;
const ROW = 2300;
const SILENT = 900;
const LINK = 4000;
const MARCH = 1900;
const CLASH = 1600;
const LAST_LOOK = 900;
/** The time to read a sentence that explains the ending. */
const READING = 4000;
const LONGEST = 17_000;
/** The most rows to narrate. More couldn't be read in the time. */
const MAX_TOLD = 4;

export function revealTimelineOf(dawn: DawnSummary, battle: DawnBattle | null): RevealTimeline {
  const { table, strike, knowledge } = dawn;
  const isNews = (row: Row): boolean =>
    row.verdict !== undefined && table.find((one) => one.verdict !== undefined && one.value === row.value) === row;
  const weight = (row: Row): number =>
    4 * Number(isNews(row)) + 2 * Number(hasLinkCell(row)) + Number(row.verdict === undefined);
  const told = table
    .filter((row) => countCells(row, 'accepted') > 0)
    .sort((a, b) => weight(b) - weight(a))
    .slice(0, MAX_TOLD);
  const rows = table.map((row, i): [RevealShot, number] => [
    { type: 'row', turned: i + 1, told: table.findLastIndex((one, k) => k <= i && told.includes(one)) },
    told.includes(row) ? ROW : SILENT / Math.max(2, table.length - told.length),
  ]);
  const waves = battle === null ? 0 : attackWaves(battle).length;
  // The last line then says why the red army scores although a majority attacked together.
  const lastLook = battle?.won === false && battle.orders.some(({ fate }) => fate === 'attacks') ? READING : LAST_LOOK;
  const charges = Array.from({ length: waves }, (_, wave): [RevealShot, number][] => [
    [{ type: 'charge', wave, charging: true }, MARCH],
    [{ type: 'charge', wave, charging: false }, CLASH + (wave === waves - 1 ? lastLook : 0)],
  ]);
  const timed: [RevealShot, number][] = [[{ type: 'fog' }, FOG], ...rows];
  if (strike !== null) timed.unshift([{ type: 'trick' }, TRICK]);
  if (table.some(hasLinkCell)) timed.push([{ type: 'link' }, LINK]);
  timed.push(...charges.flat());
  if (battle !== null && waves === 0) timed.push([{ type: 'charge', wave: 0, charging: false }, CLASH + LAST_LOOK]);
  if (knowledge !== null) timed.push([{ type: 'known' }, READING], [{ type: 'moral' }, READING]);
  const pace = Math.min(1, LONGEST / timed.reduce((sum, [, ms]) => sum + ms, 0));
  let ends = 0;
  return { shots: timed.map(([shot, ms]) => ({ ...shot, ends: (ends += pace * ms) })), told };
}
