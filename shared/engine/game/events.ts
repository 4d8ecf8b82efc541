/**
 * The events of a game that the engine understands: letters and notebooks, the network, the host and a lesson's scene.
 * A protocol may add moves of other types, which the engine logs and passes through unread.
 */
import type { Letter, ReplyLetter } from './message-log.ts';
import type { Messenger } from './network.ts';
import type { Cue, Narration } from './scene/scene.ts';
import type { Seat } from './seats.ts';

export interface Stamp {
  /** 1, 2, 3 … with no gap. */
  readonly seq: number;
  /** Milliseconds of game time; never decreases. */
  readonly at: number;
}

export type Unstamped<Event> = Event extends Stamp ? Omit<Event, keyof Stamp> : never;

/** A letter leaves without answering one. Replies leave inside `answered`. */
export interface Sent extends Stamp {
  readonly type: 'sent';
  readonly letter: Letter;
}

/** A messenger arrives with the letter; a second arrival is a duplicate. */
export interface Delivered extends Stamp {
  readonly type: 'delivered';
  readonly letter: string;
}

/** A messenger is caught: that copy never arrives. */
export interface Captured extends Stamp {
  readonly type: 'captured';
  readonly letter: string;
}

/** One move: a player reads a letter, sets the notebook to this content, and replies or stays silent. */
export interface Answered extends Stamp {
  readonly type: 'answered';
  readonly by: Seat;
  readonly re: string;
  readonly notebook: object;
  readonly reply: ReplyLetter | null;
}

/** A player edits the notebook without answering a letter. */
export interface Wrote extends Stamp {
  readonly type: 'wrote';
  readonly by: Seat;
  readonly notebook: object;
  /** Set if rain erased the notebook, so the edit is not the player's move. */
  readonly world?: true;
}

/** The game is over. No act follows. */
export interface Ended extends Stamp {
  readonly type: 'ended';
}

/** A messenger departs. Its fate is already decided. */
export interface Departed extends Stamp, Messenger {
  readonly type: 'departed';
}

/** The script or the red army changes the fate or due time of a messenger under way. */
export interface Diverted extends Stamp, Messenger {
  readonly type: 'diverted';
}

export interface Paused extends Stamp {
  readonly type: 'paused';
}
export interface Resumed extends Stamp {
  readonly type: 'resumed';
}

/** The host calls for the last orders: the game ends at game time `ends`. */
export interface Dawned extends Stamp {
  readonly type: 'dawn';
  readonly ends: number;
}

/** Who plays a seat from now on: a player (by pseudonym), a bot, or nobody. */
export interface Seated extends Stamp {
  readonly type: 'seated';
  readonly seat: Seat;
  readonly player: string | null;
  readonly bot: boolean;
  /** The player is a student's program. */
  readonly program?: true;
}

/** The person who plays the seat by hand from now on. Null if a bot or a program makes its moves. */
export function personSeated({ player, bot, program }: Seated): string | null {
  return bot || program === true ? null : player;
}

/**
 * A raid takes a seat down, until it recovers. Meanwhile it can't act or receive, and the letters that it had received
 * are burnt. Its notebook, its duty and its letters under way survive.
 */
export interface Crashed extends Stamp {
  readonly type: 'crashed';
  readonly seat: Seat;
  /** The game time at which it recovers by itself. A scene's raid has none. */
  readonly due?: number;
}
export interface Recovered extends Stamp {
  readonly type: 'recovered';
  readonly seat: Seat;
}

export interface Stepped extends Stamp {
  readonly type: 'stepped';
  readonly step: number;
  readonly say: Narration;
}

/** The scene asks a person for a move, or for an answer. */
export interface Cued<C = Cue> extends Stamp {
  readonly type: 'cued';
  readonly seat: Seat;
  readonly cue: C;
}

/** A person answers the question of a step with one of its options, or skips it with null. */
export interface Chose extends Stamp {
  readonly type: 'chose';
  readonly seat: Seat;
  readonly step: number;
  readonly option: string | null;
}

/** Identifies the messenger, which the judge ignores. A letter within a camp has none and is always copy 0. */
interface ByMessenger {
  readonly copy: number;
}

/** Every event that is not a player's move in the protocol. */
export type WorldEvent<C = Cue> =
  /** `byHand`: the reader of a side line delivered it. */
  | (Delivered & ByMessenger & { readonly byHand?: true })
  /** `byRed`: a person who commands the red army has paid for it out of a limited allowance. */
  | (((Captured & ByMessenger) | Departed | Diverted | Crashed) & { readonly byRed?: true })
  | Paused
  | Resumed
  | Dawned
  | Ended
  | Seated
  | Recovered
  | Stepped
  | Cued<C>
  | Chose;

export type GameEvent = Sent | Answered | Wrote | WorldEvent;
export type UnstampedEvent = Unstamped<GameEvent>;

/** Accepts the events of any log, including a player's own. */
export function isRain<Event extends { readonly type: string }>(
  event: Event,
): event is Event & { readonly type: 'wrote'; readonly world: true } {
  return event.type === 'wrote' && 'world' in event && event.world === true;
}

/**
 * The seat whose duty, notebook or memory an event changes: by its move, by rain or by a raid. A protocol's own moves name
 * their seat in `by`. A delivery changes none of these, and never makes a correct move wrong.
 */
export function seatChangedBy(event: GameEvent): Seat | null {
  if (event.type === 'sent') return event.letter.from;
  if (event.type === 'crashed') return event.seat;
  return 'by' in event ? event.by : null;
}

export function letterSentBy(event: UnstampedEvent): Letter | null {
  return event.type === 'sent' ? event.letter : event.type === 'answered' ? event.reply : null;
}
