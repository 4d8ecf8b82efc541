/** Panel (c) of the Raft paper's Figure 8, with three generals who keep every rule, and the two ways in which it can end. */
import { runSearch, searchForWin } from '#shared/learning/puzzles/search.ts';
import { moveId, termAt, type Challenge, type RaftPosition } from '#shared/protocols/raft/position.ts';
import { puzzles } from '#shared/protocols/raft/puzzles.ts';
import { playMoves, UNLIMITED, type Played } from './played.ts';

/** A leads term 3, and has copied Mill (term 1) to B. C holds Ford (term 2). */
const FORK = 'tA vAC1 oA tC vCA2 vCB2 oC tA vAC3 vAB3 aAB3-1'.split(' ');
const CHALLENGE: Challenge = { ...UNLIMITED, terms: 4, orders: 3 };

export const playFromFork = (moves: readonly string[]): Played => playMoves([...FORK, ...moves], CHALLENGE);

/** What becomes of Mill, as in panels (d) and (e). */
export const ENDINGS = ['lost', 'kept'] as const;
export type Figure8Ending = (typeof ENDINGS)[number];

/** Only C stands for election, and only A gives an order. */
export const isOffered = (move: string): boolean => !['tA', 'tB', 'oC'].includes(move);

export const isCommitted = ({ generals: [a] }: RaftPosition): boolean => a.route.length > 0;
export const isFordErased = ({ generals }: RaftPosition): boolean => generals.every(({ log }) => termAt(log, 1) === 1);

/** The entry Mill counts as kept only once it is committed and C has asked for a vote. */
export function figure8EndingOf(position: RaftPosition): Figure8Ending | null {
  const [a, b] = position.generals;
  if (termAt(a.log, 1) !== 1 || termAt(b.log, 1) !== 1) return 'lost';
  return isCommitted(position) && position.last?.kind === 'request' ? 'kept' : null;
}

/** The shortest way to an ending, or null if there is none. */
export function movesToEnding(ending: Figure8Ending, from: RaftPosition): readonly string[] | null {
  const model: typeof puzzles = {
    ...puzzles,
    legalMoves: (...game) => puzzles.legalMoves(...game).filter((move) => isOffered(moveId(move))),
    isWon: (_, position) => figure8EndingOf(position) === ending,
    isHopeless: (_, position) => figure8EndingOf(position) !== null,
    // The puzzles' key ignores the generals' names, which matter here.
    keyOf: (_, position) => JSON.stringify([position.generals, figure8EndingOf(position)]),
  };
  const found = runSearch(searchForWin(model, CHALLENGE, from));
  return found.kind === 'win' ? found.moves.map(moveId) : null;
}

/** What A might try if no client sends an order. To the rules, an empty entry is like any other. */
export const IDLE_LEADER_OPTIONS = {
  copy: ['aAC3-1'],
  wait: ['tC', 'vCB4', 'aCB4-1'],
  empty: ['oA', 'aAB3-2'],
} as const;
export type IdleLeaderOption = keyof typeof IDLE_LEADER_OPTIONS;
