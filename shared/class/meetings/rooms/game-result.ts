/** How a finished game went, in one word. */
import { isBattle, type ModeFlags } from '#shared/engine/game/mode.ts';
import type { Verdict } from '#shared/engine/game/verdict.ts';
import type { PlayedProtocol } from '../../base/protocol.ts';

/** `agreed`: the armies won. `broken`: agreement broke. `failed`: it held, but the armies didn't win. */
export type GameResult = 'agreed' | 'broken' | 'failed';

/** `hasFailure`: the game's diagnosis names one. */
export function gameResultOf(
  played: PlayedProtocol,
  header: ModeFlags,
  verdict: Verdict,
  hasFailure: boolean,
): GameResult {
  if (verdict.outcome === 'broken') return 'broken';
  // A majority isn't enough to win a battle in which an army attacked at another time.
  const isLost = isBattle(header) && hasFailure;
  return played.stars(verdict).agreed && !isLost ? 'agreed' : 'failed';
}
