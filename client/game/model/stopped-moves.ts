/** The moves that the referee stopped in this tab's latest game. They are in no record, so only their player's ending tells of them. */
import type { Seat } from '#shared/engine/game/seats.ts';
import { tabStorage } from '../../platform/browser/storage.ts';
import type { StoppedMove } from '../../ui/board/player-game.ts';

const KEY = 'stopped-moves';

interface Stored {
  readonly game: string;
  readonly seat: Seat;
  readonly moves: readonly StoppedMove[];
}

/** Null if the referee has objected to nothing that this tab saw in that seat. */
export function stoppedMovesIn(game: string, seat: Seat): readonly StoppedMove[] | null {
  try {
    const stored = JSON.parse(tabStorage.recall(KEY) ?? 'null') as Stored | null;
    return stored?.game === game && stored.seat === seat ? stored.moves : null;
  } catch {
    return null;
  }
}

/** A move counts once, however often it is tried. If the player goes on to make it, it is a mistake in the record instead. */
export function noteObjection(game: string, seat: Seat, move: StoppedMove, wasMade: boolean): void {
  const others = (stoppedMovesIn(game, seat) ?? []).filter((one) => JSON.stringify(one) !== JSON.stringify(move));
  const stored: Stored = { game, seat, moves: wasMade ? others : [...others, move] };
  tabStorage.remember(KEY, JSON.stringify(stored));
}
