/** Replays a game from its move ids. The course's pages keep ids, so that their state can be stored. */
import { RAFT } from '#shared/protocols/raft/design.ts';
import { game } from '#shared/protocols/raft/moves.ts';
import type { Challenge, RaftPosition } from '#shared/protocols/raft/position.ts';

export const UNLIMITED: Challenge = { plan: RAFT, start: [], terms: Infinity };

export interface Played {
  readonly challenge: Challenge;
  readonly positions: readonly RaftPosition[];
  readonly position: RaftPosition;
}

/** The game with these moves, up to the first that isn't legal. */
export function playMoves(moves: readonly string[], challenge = UNLIMITED): Played {
  const positions = game.positionsOf(challenge, game.movesNamed(challenge, moves));
  return { challenge, positions, position: positions.at(-1) ?? game.opening(challenge) };
}
