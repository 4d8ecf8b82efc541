import type { Seat } from '#shared/engine/game/seats.ts';
import type { YesNoUnknown } from '#shared/learning/questions/candidates.ts';
import type { QuestionFront, Solution } from '#shared/learning/questions/part.ts';
import type { Concept, Misconception } from '../concepts.ts';
import type { Decision, LetterKind, NotebookState } from '../letters.ts';
import type { Effect } from '../rules.ts';

/** Something that happened at a seat. A letter that arrived twice is listed twice. */
export type HistoryEntry =
  | { readonly type: 'sent'; readonly kind: LetterKind; readonly to: readonly Seat[] }
  | { readonly type: 'received'; readonly kind: LetterKind; readonly from: Seat }
  /** A raid, which destroyed every letter that had arrived. */
  | { readonly type: 'raid' };

export interface TwoPhaseSeatPosition {
  readonly armies: number;
  readonly seat: Seat;
  readonly history: readonly HistoryEntry[];
  readonly notebook: NotebookState;
  /** The camps that have fallen for good. No real player sees this, so only questions about blocking have any. */
  readonly down: readonly Seat[];
}

export type Prompt =
  | { readonly form: 'officer-may' | 'general-may' | 'survivors-may' | 'which-protocol' }
  | { readonly form: 'answer-prepare' | 'answer-ask' | 'after-raid' }
  | Statement;

/** Something about other camps that may or may not follow from a position. */
export type Statement =
  | { readonly form: 'all-agreed' | 'officer-committed' }
  | { readonly form: 'general-committed'; readonly general: Seat };

export type Choice =
  | { readonly kind: 'verdict'; readonly verdict: YesNoUnknown }
  /** Exactly these decisions are allowed. */
  | { readonly kind: 'decisions'; readonly decisions: readonly Decision[] }
  | ({ readonly kind: 'move' } & Effect)
  /** Whether the generals who are left can reach a decision under each protocol. */
  | { readonly kind: 'protocols'; readonly commit: boolean; readonly paxos: boolean };

export type Option = Choice & { readonly id: string };

export interface Reason {
  readonly code:
    | ('all-yes' | 'votes-missing' | 'vote-no' | 'votes-burnt' | 'committed')
    | ('unvoted' | 'in-doubt' | 'told-commit' | 'told-abort')
    | ('vote-first' | 'vote-again' | 'vote-late')
    | ('ask-unvoted' | 'ask-in-doubt' | 'ask-decided')
    | ('raid-undecided' | 'raid-resend' | 'raid-in-doubt' | 'raid-settled')
    | ('know-all-yes' | 'know-no' | 'know-silent' | 'know-commit' | 'know-abort' | 'know-needs-you')
    | ('know-in-doubt' | 'know-own-word' | 'know-maybe-told')
    | ('blocked' | 'blocked-majority' | 'blocked-minority' | 'free-majority' | 'free-minority');
  /** The seats that the explanation names. */
  readonly seats: readonly Seat[];
}

/** The state of every camp in one game, the officer's first. */
export type WitnessGame = readonly { readonly seat: Seat; readonly state: NotebookState; readonly promised: boolean }[];
export type WitnessPair = readonly [yes: WitnessGame, no: WitnessGame];

export type PosedQuestion = QuestionFront<Concept, Prompt, TwoPhaseSeatPosition, Option>;
export type Question = PosedQuestion & Solution<Misconception, Reason, WitnessGame>;
