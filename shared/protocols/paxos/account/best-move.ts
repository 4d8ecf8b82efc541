/** Finds the most effective move of a friend who commanded the red army. */
import type { IndexedGame } from './ballots.ts';
import { commanderMovesIn, type CommanderMove } from './strike.ts';

export interface BestMove {
  readonly move: CommanderMove;
  /** The seconds from that move until the armies next made progress, or until the end. */
  readonly seconds: number;
}

/** The move after which it took longest for an officer to propose or announce, or for an army to get its order. */
export function bestMoveIn(game: IndexedGame): BestMove | null {
  const { events } = game.index;
  const progress = events.filter(
    (event) => event.type === 'ordered' || (event.type === 'sent' && event.letter.kind !== 'prepare'),
  );
  const timeOf = (seq: number): number => events.find((event) => event.seq === seq)?.at ?? 0;
  // A copy stops nothing, so it is the best move only if there was no other.
  const moves = commanderMovesIn(game);
  const stoppers = moves.filter(({ move }) => move !== 'copy');
  const timed = (stoppers.length > 0 ? stoppers : moves).map((move) => {
    const next = progress.find(({ seq }) => seq > move.seq) ?? events.at(-1);
    return { move, seconds: Math.round(((next?.at ?? 0) - timeOf(move.seq)) / 1000) };
  });
  return timed.toSorted((a, b) => b.seconds - a.seconds)[0] ?? null;
}
