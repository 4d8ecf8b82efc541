/** The events of a game: those of the protocol, those of the network, and those of the host. */
import type { Captured, Delivered, ProtocolEvent, Unstamped } from '../paxos/events.ts';
import type { Seat } from '../paxos/seats.ts';
import type { Messenger } from './network.ts';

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
  | Seated;

/** An event without a sequence number and time. `stamp.ts` adds them. */
export type UnstampedEvent = Unstamped<GameEvent>;
