/** Elections against the clock, as in section 5.2 of the Raft paper. Times are in milliseconds. */
import { Dice } from '#shared/engine/game/dice.ts';
import { GENERALS, moveId, type Each, type Id, type RaftPosition } from '#shared/protocols/raft/position.ts';
import { playMoves, UNLIMITED, type Played } from './played.ts';

export const FLIGHT = 30;
/** The range of timeouts that the paper suggests. */
export const TIMEOUT_RANGE = { least: 150, most: 300 } as const;

export interface TimedMove {
  readonly at: number;
  readonly move: string;
}

/** The generals whose timers run out before the first request reaches them, the quickest first. */
export function candidatesOf(waits: Each<number>): readonly Id[] {
  const arrival = Math.min(...waits) + FLIGHT;
  return GENERALS.filter((id) => waits[id] <= arrival).toSorted((a, b) => waits[a] - waits[b]);
}

/** Anyone who isn't a candidate votes for the quickest, and that makes a majority. */
export const isSplitVote = (waits: Each<number>): boolean => candidatesOf(waits).length === GENERALS.length;

/** One term's election among generals with equal logs, whose timers start together. It ends when the winner has asked everybody. */
export function electionMoves(term: number, waits: Each<number>): readonly TimedMove[] {
  const candidates = candidatesOf(waits);
  const timeouts = candidates.map((at) => ({ at: waits[at], move: moveId({ kind: 'timeout', at }) }));
  const requests = candidates.flatMap((from) => GENERALS.filter((to) => to !== from).map((to) => ({ from, to })));
  const needed = isSplitVote(waits) ? requests.length : GENERALS.length - 1;
  return [
    ...timeouts,
    ...requests.slice(0, needed).map(({ from, to }) => ({
      at: waits[from] + FLIGHT,
      move: moveId({ kind: 'request', from, to, term, step: 0 }),
    })),
  ];
}

/** Like `playMoves`, but the winner's other vote request stays in transit, and makes its addressee a follower. */
export const playTimedMoves = (moves: readonly string[]): Played =>
  playMoves(moves, { ...UNLIMITED, keepsRequests: true });

export function randomTimeouts(roll: number): Each<number> {
  const dice = new Dice(`timeouts ${roll}`);
  const wait = (): number => TIMEOUT_RANGE.least + dice.below(TIMEOUT_RANGE.most - TIMEOUT_RANGE.least + 1);
  return [wait(), wait(), wait()];
}

export const leadersIn = ({ generals }: RaftPosition): readonly Id[] =>
  GENERALS.filter((id) => generals[id].role === 'leader');

export const isTied = ({ generals }: RaftPosition): boolean => GENERALS.every((id) => generals[id].votedFor === id);

/** The moves of this many terms in which all three stood at once. */
export const tiedTermMoves = (terms: number): readonly string[] =>
  Array.from({ length: terms }, () => ['tA', 'tB', 'tC']).flat();

/** If a candidate may give up and vote for a rival, B elects both the others in term 1. */
export const doubleVoteGame = (): Played =>
  playMoves([...tiedTermMoves(1), 'vAB1', 'vCB1'], { ...UNLIMITED, plan: { ...UNLIMITED.plan, votes: 'many' } });
