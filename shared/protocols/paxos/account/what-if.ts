/** One player's part in a finished game, and an alternative game that shows what depended on it. */
import type { Seat } from '#shared/engine/game/seats.ts';
import { causesIn, type CorrectedGame } from '#shared/engine/replay/diagnosis.ts';
import { judgeRecord } from '../judge/judge.ts';
import type { SessionRecord } from '../play/record.ts';
import type { Account } from './account.ts';
import type { IndexedGame } from './ballots.ts';
import { correctedGameOf } from './corrected-game.ts';
import type { LoneAttack } from './lone-attack.ts';
import type { Mistake } from './mistakes.ts';
import { keyMoveIn, loneAttackRisk, type CoachingHistory, type KeyMove } from './own-move.ts';

/**
 *  corrected  the mistakes that lost the battle are put right
 *  unlucky    a mistake that did no harm meets other timing
 *  tempted    a right move is replaced by the tempting wrong one
 */
export type AlternativeGame = { readonly record: SessionRecord } & (
  | ({ readonly type: 'corrected'; readonly value: string } & CorrectedGame<Mistake>)
  | ({ readonly type: 'unlucky' } & LoneAttack)
  | ({ readonly type: 'tempted'; readonly move: KeyMove } & LoneAttack)
);

export interface PlayerDebrief {
  /** The player's most serious mistake. */
  readonly mistake: Mistake | null;
  /** A right move of theirs, in a game that went well. */
  readonly move: KeyMove | null;
  readonly whatIf: AlternativeGame | null;
}

export interface DebriefReader {
  readonly seat: Seat | null;
  /** Whether the player had the seat at an event. */
  readonly isOwn: (seq: number) => boolean;
  readonly experience: CoachingHistory;
}

export function playerDebriefOf(game: IndexedGame, account: Account, reader: DebriefReader): PlayerDebrief {
  const { seat, isOwn, experience } = reader;
  const record = game.index as SessionRecord;
  const { verdict } = game;
  const causes = causesIn(account);
  const mistake =
    [...causes.filter(({ world }) => !world), ...account.mistakes].find(({ by, seq }) => by === seat && isOwn(seq)) ??
    null;
  if (causes.length > 0 || seat === null) {
    const corrected = correctedGameOf(record, account);
    const value = (corrected && judgeRecord(corrected.record).chosen[0]?.value) ?? '';
    return { mistake, move: null, whatIf: corrected && { type: 'corrected', value, ...corrected } };
  }
  if (mistake !== null) {
    // A claim without proof can do harm only once it is announced.
    const { seq } = mistake.sequels.find(({ rule }) => rule === 'O8') ?? mistake;
    const risk = account.won ? loneAttackRisk(record, verdict, seat, seq) : null;
    return { mistake, move: null, whatIf: risk && { type: 'unlucky', ...risk } };
  }
  const move = account.won ? keyMoveIn(record, verdict, seat, isOwn, experience) : null;
  return { mistake, move, whatIf: move?.sideLine ? { type: 'tempted', move, ...move.sideLine } : null };
}
