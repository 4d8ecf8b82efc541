/** One player's part in a finished game, and an alternative game that shows what depended on it. */
import type { Seat } from '#shared/engine/game/seats.ts';
import { judgeRecord } from '../judge/judge.ts';
import type { SessionRecord } from '../play/record.ts';
import { repairedGame } from '../replay/repaired-game.ts';
import type { Account } from './account.ts';
import type { IndexedGame } from './ballots.ts';
import { isSameGuess } from './dawn.ts';
import { withAllInformed, type LoneAttack } from './lone-attack.ts';
import type { Mistake } from './mistakes.ts';
import { keyMoveIn, loneAttackRisk, type CoachingHistory, type KeyMove } from './own-move.ts';

/**
 *  corrected  the mistakes that lost the battle are put right
 *  unlucky    a mistake that did no harm meets other timing
 *  tempted    a right move is replaced by the tempting wrong one
 */
export type AlternativeGame = { readonly record: SessionRecord } & (
  | { readonly type: 'corrected'; readonly mistake: Mistake }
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

export function playerDebriefOf(
  game: IndexedGame,
  account: Account,
  culprits: readonly Mistake[],
  reader: DebriefReader,
): PlayerDebrief {
  const { seat, isOwn, experience } = reader;
  const record = game.index as SessionRecord;
  const { verdict } = game;
  const mistake = [...culprits, ...account.mistakes].find(({ by, seq }) => by === seat && isOwn(seq)) ?? null;
  if (culprits.length > 0 || seat === null)
    return { mistake, move: null, whatIf: corrected(record, account, culprits, mistake) };
  if (mistake !== null) {
    // A claim without proof can do harm only once it is announced.
    const { seq } = mistake.sequels.find(({ rule }) => rule === 'O8') ?? mistake;
    const risk = account.won ? loneAttackRisk(record, verdict, seat, seq) : null;
    return { mistake, move: null, whatIf: risk && { type: 'unlucky', ...risk } };
  }
  const move = account.won ? keyMoveIn(record, verdict, seat, isOwn, experience) : null;
  return { mistake, move, whatIf: move?.sideLine ? { type: 'tempted', move, ...move.sideLine } : null };
}

/** Null unless the judge confirms that the armies would then have kept to one time. */
function corrected(
  played: SessionRecord,
  { mistakes }: Account,
  culprits: readonly Mistake[],
  own: Mistake | null,
): AlternativeGame | null {
  const mistake = culprits.find((one) => one === own) ?? culprits[0];
  if (mistake === undefined) return null;
  const guesses = mistakes.filter((one) => culprits.some((culprit) => isSameGuess(one, culprit)));
  const moves = [...culprits, ...guesses, ...guesses.flatMap(({ sequels }) => sequels)];
  const record = withAllInformed(repairedGame(played, new Set(moves.map(({ seq }) => seq))));
  const { outcome, chosen, battle } = judgeRecord(record);
  const holds =
    outcome !== 'broken' && battle.armies.every(({ value }) => value === null || value === chosen[0]?.value);
  return holds ? { type: 'corrected', mistake, record } : null;
}
