/** The moments from which the instructor chooses a discussion's question. Only the instructor may see them. */
import type { Verdict } from '../game/verdict.ts';
import type { DiscussionStage, Subject } from './discussion.ts';
import type { RankedSubject } from './instructive-moments.ts';

export interface ShortlistEntry extends RankedSubject {
  readonly id: string;
  /** Null for a generated position, or if the game has been deleted. `night` is null outside missions. */
  readonly game: { readonly room: string; readonly night: number | null; readonly verdict: Verdict } | null;
  /** Set once the question has been opened at this step. `voters`: how many students have voted on it. */
  readonly asked: { readonly number: number; readonly stage: DiscussionStage; readonly voters: number } | null;
}

/** It stays the same when the shortlist is drawn up again. */
export function momentId({ question, origin }: Subject): string {
  return origin === null ? `generated ${question.concept}` : `${origin.session} ${origin.seq} ${origin.seat}`;
}

/** The entry that Next opens: the instructor's choice, or else the first that the class hasn't met. */
export function highlightedIn(entries: readonly ShortlistEntry[], moment: string | null): ShortlistEntry | undefined {
  return entries.find(({ id }) => id === moment) ?? entries.find(({ asked }) => asked === null) ?? entries[0];
}
