/** A position of Raft as plain data for `RaftBoard`, which knows no rules. Servers go by their index, and steps count from 1. */
import type { BoardMove } from '#client/learning/puzzles/board-position.ts';

export interface EntryView {
  readonly term: number;
  /** Commands are numbered from 0, and each is drawn as a place. A no-op has none. */
  readonly place: number | null;
  /** Shown instead of the place's name. */
  readonly name?: string | undefined;
}

/** A server on the board. Omitted fields aren't drawn. */
export interface ServerView {
  /** One or two characters, which its crest bears. */
  readonly name: string;
  readonly log: readonly EntryView[];
  /** The viewer knows only this much of the log, so later steps are drawn as unknown instead of empty. */
  readonly isLogPartial?: boolean | undefined;
  readonly role?: 'follower' | 'candidate' | 'leader' | undefined;
  readonly term?: number | undefined;
  readonly votedFor?: number | null | undefined;
  /** The entries that it has applied, which set its commit line. Under a flawed plan, its log may have lost them. */
  readonly route?: readonly EntryView[] | undefined;
  /** True if the server has just broken a rule, or lost something that it must keep. */
  readonly isFaulty?: boolean | undefined;
  readonly outage?: 'down' | 'cut-off' | undefined;
  /** At most two buttons, with a word on each. */
  readonly powers?: readonly BoardMove[] | undefined;
}

export type LetterBody =
  /** A vote request under a plan in which voters don't compare logs. */
  | { readonly kind: 'request' }
  /** Where the candidate's log ends. Both are 0 if it is empty. */
  | { readonly kind: 'request'; readonly lastStep: number; readonly lastTerm: number }
  /** `step` is the first entry's. An append without entries is a heartbeat. */
  | {
      readonly kind: 'append';
      readonly step: number;
      readonly entries: readonly EntryView[];
      /** The term that the addressee must have at the step before. */
      readonly previousTerm?: number | undefined;
    }
  | { readonly kind: 'march'; readonly step: number; readonly entry: EntryView }
  | { readonly kind: 'request-reply'; readonly isRefusal: boolean }
  /** `step` is the last one that it acknowledges. */
  | { readonly kind: 'append-reply'; readonly isRefusal: boolean; readonly step?: number | undefined };

export type LetterView = LetterBody & {
  /** The move that delivers it. */
  readonly id: string;
  readonly from: number;
  readonly to: number;
  readonly term: number;
  /** Names the move for screen readers, which otherwise read the letter itself. */
  readonly label?: string | undefined;
  /** The same letter has already been delivered. */
  readonly isCopy?: boolean | undefined;
  /** Says which rule it breaks. A reply shows this in place of its tick. */
  readonly brokenRule?: string | undefined;
  /** An `idle` letter would change nothing, and folds into a pile. A `captured` one can't be delivered. */
  readonly state?: 'idle' | 'captured' | undefined;
};

export interface BoardView {
  /** A board shows three to five servers. */
  readonly servers: readonly ServerView[];
  /** The letters in transit, each drawn beside its addressee. If omitted, the logs take the whole width. */
  readonly letters?: readonly LetterView[] | undefined;
  /** Hides letters that have already been delivered, unless a hint points at the copy. */
  readonly hidesCopies?: boolean | undefined;
  /** For an election alone: roles and votes take the logs' room. */
  readonly hidesLogs?: boolean | undefined;
  readonly hasMap?: boolean | undefined;
  /** A note on the game's limits. It is shown above the letters while there are moves to make. */
  readonly limits?: string | undefined;
  /** The number of moves so far. An open pile closes when it changes. */
  readonly turn?: number | undefined;
  /** The server at which the last move happened, its response to the letter, and who else has refused the same letter. */
  readonly last?:
    | {
        readonly at: number;
        readonly answer?: 'accepted' | 'refused' | undefined;
        readonly alsoRefused?: number | undefined;
      }
    | undefined;
}
