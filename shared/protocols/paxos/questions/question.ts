/** A question as plain JSON data. It has no prose: the client puts it into words. */
import type { Letter, Pair, Reply } from '../letters.ts';
import type { Notebook } from '../notebook.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { YesNoUnknown } from '#shared/learning/questions/candidates.ts';
import type { QuestionFront, Solution } from '#shared/learning/questions/part.ts';
import type { Concept, Misconception } from './concepts.ts';

/** What one seat sees. */
export interface PaxosSeatPosition {
  readonly armies: number;
  readonly seat: Seat;
  /** The letters that the seat sent or received. A letter that arrived twice is listed twice. */
  readonly letters: readonly Letter[];
  /** Every vote of the army's general, if the seat sees them: it is that general, or shares its tent. */
  readonly votes: readonly Pair[] | null;
  /** A general's notebook, if the question shows it. */
  readonly notebook: Notebook | null;
}

export type Prompt =
  | { readonly form: 'promises-needed' | 'overlap' | 'notebook-before-promise' | 'report'; readonly n: number }
  | { readonly form: 'allowed-times'; readonly n: number; readonly wish: string }
  | { readonly form: 'votes-needed' | 'notebook-after-accept'; readonly n: number; readonly value: string }
  | { readonly form: 'has-accepted'; readonly army: number; readonly n: number; readonly value: string }
  | { readonly form: 'read-report'; readonly army: number }
  | { readonly form: 'answer-prepare' | 'answer-accept' | 'must-reject' | 'proven-time' | 'retry' }
  | { readonly form: 'duel-two-times' | 'duel-forever' | 'duel-must-end' | 'duel-recovers' }
  | { readonly form: 'is-chosen' | 'is-open' | 'two-generals' };

export type Choice =
  | { readonly kind: 'verdict'; readonly verdict: YesNoUnknown }
  | { readonly kind: 'count'; readonly count: number }
  /** A prepare (`value` is null) or an accept. */
  | { readonly kind: 'request'; readonly n: number; readonly value: string | null }
  | { readonly kind: 'move'; readonly reply: Reply; readonly notebook: Notebook }
  | { readonly kind: 'notebook'; readonly notebook: Notebook }
  | { readonly kind: 'report'; readonly accepted: Pair | null }
  | { readonly kind: 'time'; readonly value: string }
  | { readonly kind: 'any-time' | 'no-time' }
  | { readonly kind: 'certainty'; readonly after: 'now' | 'one-more' | 'many' | 'never' };

/** The id is derived from what the option says, so it does not reveal the key. */
export type Option = Choice & { readonly id: string };

export type PosedQuestion = QuestionFront<Concept, Prompt, PaxosSeatPosition, Option>;
export type Question = PosedQuestion & Solution<Misconception, Reason, WitnessGame>;

/** Why the key is right. `generals` are army numbers. */
export type Reason =
  | { readonly code: 'promises' | 'overlap'; readonly n: number; readonly generals: readonly number[] }
  | { readonly code: 'higher' | 'lower' | 'raises' | 'outbid'; readonly n: number; readonly promised: number }
  | { readonly code: 'not-lower' | 'first-vote'; readonly n: number; readonly value: string }
  | { readonly code: 'write-first' | 'none-reported'; readonly n: number }
  | { readonly code: 'last-vote' | 'highest-report' | 'already-sent'; readonly pair: Pair }
  | { readonly code: 'votes' | 'proven' | 'too-few'; readonly pair: Pair; readonly generals: readonly number[] }
  | { readonly code: 'read-report'; readonly army: number; readonly n: number; readonly accepted: Pair | null }
  | { readonly code: 'vote-seen' | 'vote-excluded' | 'vote-unseen'; readonly army: number; readonly pair: Pair }
  | { readonly code: 'announced'; readonly by: Seat; readonly value: string }
  | { readonly code: 'closed'; readonly generals: readonly number[]; readonly values: readonly string[] }
  | { readonly code: 'maybe-open' | 'implied'; readonly values: readonly string[] }
  | { readonly code: 'duel-safe' | 'duel-endless' | 'duel-recovers'; readonly n: number }
  | { readonly code: 'no-vote' | 'no-votes-seen' | 'no-time-named' | 'needs-you' | 'last-letter' }
  | { readonly code: 'no-rivals' | 'no-majority' | 'no-proposals' };

/** One number in a game that is played number by number. `promised` and `accepted` are army numbers. */
export interface Ballot {
  readonly n: number;
  readonly promised: readonly number[];
  /** Null if no accept was sent. */
  readonly value: string | null;
  readonly accepted: readonly number[];
  /** The ballot has not happened yet, but could happen next. */
  readonly future: boolean;
}

export type WitnessGame = readonly Ballot[];
export type WitnessPair = readonly [yes: WitnessGame, no: WitnessGame];

export const TIMES = ['04:00', '05:00', '06:00', '07:00', '08:00', '09:00'] as const;
