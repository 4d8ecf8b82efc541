/**
 * The side lines that this browser keeps for a game. Several tabs and addresses may show different lines of one game, so
 * a page never replaces what is saved. It applies its own change to it.
 */
import { isSideLine, sharedBy, type SideLine } from '#shared/engine/replay/side-line.ts';
import { isFramed } from '../../platform/browser/base.ts';
import { Lazy } from '../../platform/browser/lazy.svelte.ts';
import { m } from '#messages';
import { savedLines, saveLines } from '../library/saved-lines.ts';
import type { GameAnalysis } from './analysis.svelte.ts';
import type { ReplayedGame } from './game.svelte.ts';

export const lazyPacking = new Lazy(async () => ({ default: await import('../library/packing.ts') }));

export const sideLinesOf = (games: readonly ReplayedGame[]): readonly SideLine[] =>
  games.flatMap(({ side }) => side?.line ?? []);

/** The storage key. It includes the number of armies, because every empty board has the same id. */
const keyOf = ({ session, setting }: ReplayedGame): string =>
  `${session.kind === 'record' ? session.record.header.id : ''} ${setting.armies}`;

const continues = (line: SideLine, start: SideLine): boolean =>
  line.from === start.from && sharedBy(start.events, line.events) === start.events.length;

export const isSameLine = (one: SideLine, other: SideLine): boolean =>
  one.events.length === other.events.length && continues(one, other);

/** Each line is packed on its own, so any number of them fit. Release 0.7.0 saved one pack with all of them. */
function saved(played: ReplayedGame): readonly SideLine[] {
  return savedLines(keyOf(played))
    .split('~')
    .flatMap((packed) => {
      const lines = lazyPacking.value?.unpackFragment(packed);
      return lines?.ok && Array.isArray(lines.value) ? lines.value.filter(isSideLine) : [];
    });
}

export const hasOwnLines = (played: ReplayedGame): boolean => savedLines(keyOf(played)) !== '';

/**
 * The saved lines that aren't `shown` already. It needs `lazyPacking` to have loaded. Lines that don't fit this game are
 * skipped, since another game with the same id may have saved them.
 */
export function loadSavedSideLines(played: ReplayedGame, shown: readonly ReplayedGame[]): readonly ReplayedGame[] {
  const known = sideLinesOf(shown);
  return saved(played).flatMap((line) =>
    known.some((one) => isSameLine(one, line)) ? [] : (played.along(line) ?? []),
  );
}

/** Applies a change to the saved side lines, keeping their order. An embedded page may add moves, but not delete any. */
function withChange(lines: readonly SideLine[], before: readonly SideLine[], after: readonly SideLine[]): SideLine[] {
  const kept = lines.flatMap((line) => {
    const was = before.find((one) => isSameLine(one, line));
    if (was === undefined || after.includes(was)) return line;
    const now = after.length === before.length ? after[before.indexOf(was)] : undefined;
    return isFramed() && !(now && continues(now, line)) ? line : (now ?? []);
  });
  // Another tab may have saved a longer version of a line that this tab shows.
  const isKept = (line: SideLine): boolean =>
    kept.some((one) => (before.includes(line) ? continues : isSameLine)(one, line));
  return [...kept, ...after.filter((line) => !isKept(line))];
}

/** Rejects if a line is too long, or if the packing module can't be loaded. */
async function saveChange(
  played: ReplayedGame,
  before: readonly ReplayedGame[],
  after: readonly ReplayedGame[],
): Promise<void> {
  const { packFragment } = lazyPacking.value ?? (await lazyPacking.load());
  const packs = withChange(saved(played), sideLinesOf(before), sideLinesOf(after)).map((line) => packFragment([line]));
  if (packs.includes(null)) throw new Error('A side line is too long.');
  saveLines(keyOf(played), [...new Set(packs)].join('~'));
}

/** Saves the reader's changes. With `loads`, it also loads the saved lines, for a page that doesn't use `syncAddress`. */
export function syncOwnLines(analysis: GameAnalysis, loads: boolean): void {
  const { played } = analysis;
  const load = (): void => analysis.adopt([...analysis.lines, ...loadSavedSideLines(played, analysis.lines)]);
  if (loads && hasOwnLines(played)) lazyPacking.load().then(load, () => undefined);
  analysis.onchange = (before, after) => {
    saveChange(played, before, after).catch(() => (analysis.error = m.line_unsaved));
  };
}
