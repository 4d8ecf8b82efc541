/** The protocol's events, as a record stores them (SPEC.md, "The record"). The judge ignores a game's other events. */
import type * as Engine from '../../engine/game/events.ts';
import type { Captured, Delivered, Ended, Stamp, Unstamped } from '../../engine/game/events.ts';
import type { AcceptLetter, AnnounceLetter, PrepareLetter, Reply } from './letters.ts';
import type { Notebook } from './notebook.ts';
import type { Acceptor, Proposer, Seat } from '../../engine/game/seats.ts';

/** A letter that is not a reply. Replies are sent as part of an `answered` event. */
export type SentLetter = PrepareLetter | AcceptLetter | AnnounceLetter;

export interface Sent extends Engine.Sent {
  readonly letter: SentLetter;
}

export interface Answered extends Engine.Answered {
  readonly by: Acceptor;
  readonly notebook: Notebook;
  readonly reply: Reply | null;
}

export interface Wrote extends Engine.Wrote {
  readonly by: Acceptor;
  readonly notebook: Notebook;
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
  /** At a fort, an army obeys an announcement automatically, so this order is not the player's move. */
  readonly standing?: true;
  readonly army: number;
  readonly by: Seat;
  readonly value: string | null;
}

export type ProtocolEvent = Sent | Delivered | Captured | Answered | Wrote | Claimed | Ordered | Ended;
export type ProtocolAct = Unstamped<ProtocolEvent>;
export type ProtocolEventType = ProtocolEvent['type'];
