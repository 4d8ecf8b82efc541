/** The commands of a game, and the actors that send them. The actor is a separate argument, never part of a command. */
import type { Cue } from './scene/scene.ts';
import type { Seat } from './seats.ts';
import type { Seated } from './events.ts';

/** A player's move. The protocol defines its types and fields, and the engine passes it through unread. */
export interface Move {
  readonly type: string;
}

export interface ChooseCommand {
  readonly type: 'choose';
  readonly step: number;
  /** Null skips the question. */
  readonly option: string | null;
}

export type SceneCommand =
  | { readonly type: 'step'; readonly step: number }
  | { readonly type: 'cue'; readonly seat: Seat; readonly cue: Cue };

/** One messenger under way, by its letter and copy. `delay` is in milliseconds from now. */
export type RedCommand =
  | { readonly type: 'capture' | 'hold' | 'release' | 'copy'; readonly letter: string; readonly copy: number }
  | { readonly type: 'delay'; readonly letter: string; readonly copy: number; readonly by: number };

/** A raid by the red army or the host lasts this long at most, in milliseconds of game time. */
export const RAID_MS = 30_000;
/** A campaign's raids are shorter, because its nights have a clock. */
export const NIGHT_RAID_MS = 15_000;

/** With `redLimits`: the red army's commands, and how many of its moves each costs. */
export const RED_MOVES = { capture: 1, hold: 1, copy: 1, raid: 2 } as const;
export type RedMove = keyof typeof RED_MOVES;
/** With `redLimits`, a hold and a raid end by themselves after this long, in milliseconds of game time. */
export const RED_MOVE_MS = { hold: 7000, raid: 5000 };

/** The move that an event with `byRed` records. It accepts the events of the red army's own log too. */
export function redMoveIn(event: { readonly type: string; readonly byRed?: true }): RedMove | null {
  const moves: Readonly<Record<string, RedMove>> = {
    captured: 'capture',
    diverted: 'hold',
    departed: 'copy',
    crashed: 'raid',
  };
  return event.byRed ? (moves[event.type] ?? null) : null;
}

/** Takes a seat down for a while, or brings it back early. */
export interface RaidCommand {
  readonly type: 'raid' | 'recover';
  readonly seat: Seat;
}

export type HostCommand =
  | { readonly type: 'pause' | 'resume' | 'end' }
  /** Last orders: the game ends `within` milliseconds of game time. */
  | { readonly type: 'dawn'; readonly within: number };

export interface SeatingCommand extends Pick<Seated, 'seat' | 'player' | 'bot' | 'program'> {
  readonly type: 'seat';
}

/** The clock's command. It makes due messengers arrive, and ends the game at dawn. */
export type ClockCommand = { readonly type: 'arrive' };

export type EngineCommand =
  | ChooseCommand
  | RedCommand
  | RaidCommand
  | HostCommand
  | SeatingCommand
  | SceneCommand
  | ClockCommand;

export type Command = Move | EngineCommand;

export type Actor =
  | { readonly role: 'player'; readonly seat: Seat }
  /** The host runs the game, and may play the red army. */
  | { readonly role: 'host' }
  | { readonly role: 'red' }
  | { readonly role: 'room' }
  /** The director of a scene. */
  | { readonly role: 'world' }
  | { readonly role: 'clock' };

const SENDERS: Readonly<Record<EngineCommand['type'], readonly Actor['role'][]>> = {
  choose: ['player'],
  pause: ['host'],
  resume: ['host'],
  dawn: ['host'],
  end: ['host', 'world'],
  capture: ['host', 'red'],
  hold: ['host', 'red'],
  release: ['host', 'red'],
  delay: ['host', 'red'],
  copy: ['host', 'red'],
  raid: ['host', 'red'],
  recover: ['host', 'red'],
  step: ['world'],
  cue: ['world'],
  seat: ['room'],
  arrive: ['clock'],
};

export function isEngineCommand(command: Command): command is EngineCommand {
  return Object.hasOwn(SENDERS, command.type);
}

export function maySend({ role }: Actor, { type }: EngineCommand): boolean {
  return SENDERS[type].includes(role);
}
