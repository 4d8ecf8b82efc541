/** A new leader brings two followers' logs into line with its own, as in section 5.3 of the Raft paper. */
import { moveId, termAt, type Id } from '#shared/protocols/raft/position.ts';
import { playMoves, type Played } from './played.ts';

/** Leaves A, the leader of term 3, with entries from terms 1 1 2 3 3. B has 1 1 2 2, and C has 1 1 1 1. */
const HISTORY = [
  'tC vCA1 oC oC aCA1-1 aCA1-2 aCB1-1 aCB1-2 mCA1-2 mCB1-2 oC oC',
  'tB vBA2 oB aBA2-3 oB',
  'tA vAB3 vAC3 oA oA',
].flatMap((term) => term.split(' '));

export const LOG_STEPS = [1, 2, 3, 4, 5] as const;
/** For each follower, enough to back up from the end one step at a time. B's are too few to send the whole log. */
export const LETTER_BUDGETS = { 1: 4, 2: 5 } as const;

export const appendMoveId = (to: Id, step: number): string => moveId({ kind: 'append', from: 0, to, term: 3, step });

/** What a follower did with an append. Of these, the leader learns only whether it was refused. */
export type AppendEffect = 'refused' | 'held' | 'replaced' | 'added';

export interface LogRepairState extends Played {
  readonly replies: readonly { readonly step: number; readonly effect: AppendEffect }[];
  readonly isRepaired: boolean;
}

/** The game after these appends, and how far they have brought one follower. */
export function logRepairAfter(follower: Id, appends: readonly string[]): LogRepairState {
  const game = playMoves([...HISTORY, ...appends]);
  const [leader] = game.position.generals;
  const replies = game.positions.flatMap(({ last, refusal }, turn): LogRepairState['replies'] => {
    if (turn <= HISTORY.length || last?.kind !== 'append' || last.to !== follower) return [];
    const { step } = last;
    if (refusal !== null) return [{ step, effect: 'refused' }];
    const before = termAt(game.positions[turn - 1]?.generals[follower].log ?? [], step);
    if (before === 0) return [{ step, effect: 'added' }];
    return [{ step, effect: before === termAt(leader.log, step) ? 'held' : 'replaced' }];
  });
  return { ...game, replies, isRepaired: leader.matchIndex[follower] === leader.log.length };
}
