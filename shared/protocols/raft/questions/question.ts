import type { QuestionFront, Solution } from '#shared/learning/questions/part.ts';
import type { Concept, Misconception } from '../concepts.ts';
import { RAFT } from '../design.ts';
import { game } from '../moves.ts';
import type { Challenge, Delivery, General, Id, RaftPosition, RefusalReason } from '../position.ts';

export const UNLIMITED_RAFT: Challenge = { plan: RAFT, start: [], terms: Infinity };

export function positionAfter(moves: readonly string[]): RaftPosition {
  return (
    game.positionsOf(UNLIMITED_RAFT, game.movesNamed(UNLIMITED_RAFT, moves)).at(-1) ?? game.opening(UNLIMITED_RAFT)
  );
}

export type Prompt =
  | { readonly form: 'vote' | 'standing' | 'append'; readonly letter: Delivery }
  | { readonly form: 'electable' }
  | { readonly form: 'committed'; readonly leader: Id };

export type Choice =
  | { readonly kind: 'reply'; readonly reply: Exclude<RefusalReason, 'mismatch'> | 'granted' }
  | ({ readonly kind: 'standing' } & Pick<General, 'role' | 'term'>)
  | { readonly kind: 'log'; readonly terms: readonly number[] }
  | { readonly kind: 'generals'; readonly ids: readonly Id[] }
  | { readonly kind: 'steps'; readonly steps: readonly number[] };

/** Why a key is right. A reason that is listed twice is drawn twice as often. A released list must not change. */
export const REASONS = {
  voting: ['granted', 'granted', 'voted', 'voted', 'behind', 'stale'],
  terms: ['earlier-term', 'earlier-term', 'later-term', 'later-but-refused'],
  matching: [
    'extends',
    'extends',
    'extends',
    'gap',
    'mismatch',
    'mismatch',
    'mismatch',
    'conflict',
    'conflict',
    'copy',
    'copy',
  ],
  leading: ['older-log', 'older-log', 'shorter-log', 'tied-logs'],
  committing: ['own-term', 'own-term', 'carried-along', 'carried-along', 'old-term', 'old-term', 'unreplicated'],
} as const satisfies Record<Concept, readonly string[]>;
export type Reason = (typeof REASONS)[Concept][number];

export interface PosedQuestion extends QuestionFront<Concept> {
  readonly prompt: Prompt;
  /** The moves that lead to it. The answer follows from the terms, roles, votes and logs alone. */
  readonly position: { readonly moves: readonly string[] };
  readonly options: readonly (Choice & { readonly id: string })[];
}

/** `who`: the general that the explanation names. */
export type Question = PosedQuestion & Solution<Misconception, { readonly code: Reason; readonly who: Id }>;
