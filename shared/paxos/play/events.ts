/** The events of a game: those of the protocol, of the network, of the host and of a lesson's scene. */
import type { Captured, Delivered, ProtocolEvent, Unstamped } from '../events.ts';
import type { Seat } from '../../game/seats.ts';
import type { Messenger } from '../../game/network.ts';
import type { Cue, Narration } from './scene/scene.ts';

interface Stamp {
  readonly seq: number;
  readonly at: number;
}

/** A messenger departs. Its fate is already decided. */
export interface Departed extends Stamp, Messenger {
  readonly type: 'departed';
}

/** The script or the red army changes the fate or due time of a messenger under way. */
export interface Diverted extends Stamp, Messenger {
  readonly type: 'diverted';
}

/** Game time stops, and goes on. */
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
}
export interface Recovered extends Stamp {
  readonly type: 'recovered';
  readonly seat: Seat;
}

/** The scene begins the step with this index. */
export interface Stepped extends Stamp {
  readonly type: 'stepped';
  readonly step: number;
  readonly say: Narration;
}

/** The scene asks a person for a move, or for an answer. */
export interface Cued extends Stamp {
  readonly type: 'cued';
  readonly seat: Seat;
  readonly cue: Cue;
}

/** A person answers the question of a step with one of its options. */
export interface Chose extends Stamp {
  readonly type: 'chose';
  readonly seat: Seat;
  readonly step: number;
  readonly option: string;
}

/**
 * Identifies the messenger. The judge ignores it. A letter within a camp has no messenger and always arrives as copy 0.
 */
interface ByMessenger {
  readonly copy: number;
}

export type GameEvent =
  | Exclude<ProtocolEvent, Delivered | Captured>
  | (Delivered & ByMessenger)
  | (Captured & ByMessenger)
  | Departed
  | Diverted
  | Paused
  | Resumed
  | Dawned
  | Seated
  | Crashed
  | Recovered
  | Stepped
  | Cued
  | Chose;

/** An event without a sequence number and time. `stamp.ts` adds them. */
export type UnstampedEvent = Unstamped<GameEvent>;
