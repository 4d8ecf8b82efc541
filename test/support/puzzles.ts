/** Ways to play puzzles in tests. */
import { startPosition, type Challenge } from '#shared/protocols/paxos/puzzles/challenge.ts';
import { legalMove, play } from '#shared/protocols/paxos/puzzles/moves.ts';
import type { Move, PaxosPosition } from '#shared/protocols/paxos/puzzles/position.ts';
import { puzzles as model } from '#shared/protocols/paxos/puzzles/model.ts';
import { startIn, type Model, type Types } from '#shared/learning/puzzles/part.ts';
import { searchForWin, type SearchResult } from '#shared/learning/puzzles/search.ts';
import { prngOf } from './prng.ts';

export function finish<Result>(steps: Generator<unknown, Result>): Result {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

export const solve = (challenge: Challenge, from = startPosition(challenge)): SearchResult<Move> =>
  finish(searchForWin(model, challenge, from));

export function shortestWin(challenge: Challenge, from?: PaxosPosition): readonly Move[] {
  const found = solve(challenge, from);
  if (found.kind !== 'win') throw new Error(`no win: ${found.kind}`);
  return found.moves;
}

export const endOf = (challenge: Challenge, moves: readonly Move[]): PaxosPosition =>
  moves.reduce((before, move) => play(challenge, before, move), startPosition(challenge));

/** The record of the game with these moves, which include any prologue. */
export const recordAfter = (challenge: Challenge, moves: readonly Move[], id: string) =>
  model.recordOf(challenge, model.positionsOf(challenge, moves), id);

/** The moves with these names, such as "s10 d11". */
export function movesIn(challenge: Challenge, ids: string): readonly Move[] {
  return ids.split(' ').reduce<readonly Move[]>((moves, id) => {
    const move = legalMove(challenge, endOf(challenge, moves), id);
    if (move === undefined) throw new Error(`${id} is not legal`);
    return [...moves, move];
  }, []);
}

/** Random legal moves, until the game is won, no move is left or there are `most` of them. */
export function randomGameOf<T extends Types>(game: Model<T>, challenge: T['challenge'], seed: number, most: number) {
  const random = prngOf(seed);
  const moves: T['move'][] = [];
  let position = startIn(game, challenge);
  while (moves.length < most && !game.isWon(challenge, position)) {
    const move = random.pickFrom(game.legalMoves(challenge, position));
    if (move === undefined) break;
    moves.push(move);
    position = game.play(challenge, position, move);
  }
  return moves;
}

export const randomMoves = (challenge: Challenge, seed: number, most: number): readonly Move[] =>
  randomGameOf(model, challenge, seed, most);

/** A student's win: a random opening, as much of it as leaves a win, and then the search's finish. */
export function randomWin(challenge: Challenge, seed: number): readonly Move[] {
  for (let opening = randomMoves(challenge, seed, 9); ; opening = opening.slice(0, -1)) {
    const found = solve(challenge, endOf(challenge, opening));
    if (found.kind === 'win') return [...opening, ...found.moves];
  }
}
