/** The letters of two-phase commit, and the notebook (docs/reference/two-phase-commit.md, "Letters and notebooks"). */
import type * as Engine from '../../engine/game/message-log.ts';
import { isProposer, type Seat } from '../../engine/game/seats.ts';

export type Decision = 'commit' | 'abort';

export const SENT_KINDS = ['prepare', 'commit', 'abort', 'ask'] as const;
export const REPLY_KINDS = ['yes', 'no', 'commit', 'abort', 'unsure'] as const;
export type SentKind = (typeof SENT_KINDS)[number];
export type ReplyKind = (typeof REPLY_KINDS)[number];
export type LetterKind = SentKind | ReplyKind;

/** A letter that answers no other. It carries nothing but its kind. */
export interface SentLetter extends Engine.Letter {
  readonly kind: SentKind;
}

export interface Reply extends Engine.ReplyLetter {
  readonly kind: ReplyKind;
}

export type Letter = SentLetter | Reply;

export function kindsSentBy(seat: Seat): readonly SentKind[] {
  return isProposer(seat) ? ['prepare', 'commit', 'abort'] : ['ask'];
}

export const REPLIES: Readonly<Record<LetterKind, readonly ReplyKind[]>> = {
  prepare: ['yes', 'no'],
  ask: ['commit', 'abort', 'unsure'],
  commit: [],
  abort: [],
  yes: [],
  no: [],
  unsure: [],
};

export function isDecision(kind: LetterKind): kind is Decision {
  return kind === 'commit' || kind === 'abort';
}

export const NOTEBOOK_STATES = ['working', 'prepared', 'committed', 'aborted'] as const;
export type NotebookState = (typeof NOTEBOOK_STATES)[number];

/** A seat's stable storage, written by hand. */
export interface Notebook {
  readonly state: NotebookState;
}

export const EMPTY_NOTEBOOK: Notebook = { state: 'working' };

/** What a seat can write in its notebook. Only a general can be prepared. */
export function writableStates(seat: Seat): readonly NotebookState[] {
  return isProposer(seat) ? ['working', 'committed', 'aborted'] : NOTEBOOK_STATES;
}

export const STATE_OF = { commit: 'committed', abort: 'aborted' } as const;

export function decisionIn(state: NotebookState): Decision | null {
  return state === 'committed' ? 'commit' : state === 'aborted' ? 'abort' : null;
}
