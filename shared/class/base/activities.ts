/** Names for the things that students take part in, and for the meeting or assignment that they belong to. */
import type { PosedClassQuestion } from './questions.ts';

/** The meeting or assignment that a pair of marks belongs to. Both are numbered from 1. */
export type Scope = { readonly meeting: number } | { readonly assignment: number };

/** Each kind of thing that students take part in, as it is described to them and their instructor. */
export type ActivityDetail =
  /** Trying the puzzle is enough to take part. */
  | { readonly kind: 'warm-up'; readonly puzzle?: string; readonly solved?: boolean }
  | { readonly kind: 'ticket' | 'homework' | 'homework end' }
  /** All the games of one step together. */
  | { readonly kind: 'play' }
  /** `at`: when it began, in milliseconds since 1970. Null if that is no longer known. */
  | { readonly kind: 'game'; readonly at: number | null }
  | { readonly kind: 'vote'; readonly question: PosedClassQuestion | null };

/** Names something to take part in. The suffix tells several of one kind apart. */
export type Activity = `${ActivityDetail['kind']}${'' | ` ${string}`}`;

/** What the server saw of a student who missed an activity. */
export interface ActivityMiss {
  /** For how long the activity was open to them, and for how many of those seconds they were disconnected. */
  readonly seconds: number;
  readonly offline: number;
  /** They shared another student's seat, and so couldn't move. */
  readonly partner?: true;
  /** They did answer, but it arrived after the activity or its round had closed. */
  readonly late?: true;
}
