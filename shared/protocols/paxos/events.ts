/**
 * The events of the protocol: what happened, in order, as the session record holds it (SPEC.md, "The record").
 * A game adds further types around these; whoever judges ignores them.
 */
import type { Captured, Delivered, Ended, Stamp, Unstamped } from '../../engine/game/events.ts';
import type { AcceptLetter, AnnounceLetter, PrepareLetter, Reply } from './letters.ts';
import type { Notebook } from './notebook.ts';
import type { Acceptor, Proposer, Seat } from '../../engine/game/seats.ts';

/** A letter that leaves without answering one. Replies leave inside `answered`. */
export type SentLetter = PrepareLetter | AcceptLetter | AnnounceLetter;

export interface Sent extends Stamp {
  readonly type: 'sent';
  readonly letter: SentLetter;
}

/** A general's one act: the notebook as it stands after it, and the reply that left, or none. */
export interface Answered extends Stamp {
  readonly type: 'answered';
  readonly by: Acceptor;
  readonly re: string;
  readonly notebook: Notebook;
  readonly reply: Reply | null;
}

/** A general edits the notebook with no letter. */
export interface Wrote extends Stamp {
  readonly type: 'wrote';
  readonly by: Acceptor;
  readonly notebook: Notebook;
  /** The world did it, and not the general: rain has erased the notebook. */
  readonly world?: true;
}

/** An officer declares that a value is chosen, and attaches the letters that prove it. */
export interface Claimed extends Stamp {
  readonly type: 'claimed';
  readonly by: Proposer;
  readonly n: number;
  readonly value: string;
  readonly evidence: readonly string[];
}

/** An army's order: attack at `value`, or hold (null). The last one counts. */
export interface Ordered extends Stamp {
  readonly type: 'ordered';
  /** At a fort, an army obeys a herald by itself, so this is no move of the player's. */
  readonly standing?: true;
  readonly army: number;
  readonly by: Seat;
  readonly value: string | null;
}

export type ProtocolEvent = Sent | Delivered | Captured | Answered | Wrote | Claimed | Ordered | Ended;
export type ProtocolAct = Unstamped<ProtocolEvent>;
export type ProtocolEventType = ProtocolEvent['type'];
