/** A position with nothing hidden, as plain data for `PuzzleBoard`. Each protocol describes its own positions. */
import type { Component } from 'svelte';
import type { Seat } from '../../../shared/engine/game/seats.ts';
import type { IconName } from '../../ui/parts/drawings.ts';
import type { Face } from '../../ui/words/protocol-words.ts';

/** A legal move. `label` is its full name, for screen readers. */
export interface Action extends Face {
  readonly id: string;
  readonly label: string;
}

/** A line under a seat's name. */
export interface Line {
  /** Introduces the line to screen readers only. */
  readonly spoken?: string;
  /** Stands before the entry, where there is room for it. */
  readonly label?: string;
  readonly badges?: readonly Seat[];
  readonly entry?: string;
  /** A `note` is printed, whereas other entries are handwritten. */
  readonly look?: 'note' | 'chosen' | 'struck' | 'chosen struck' | 'alarm' | 'known' | 'strong' | undefined;
}

export interface Camp {
  /** Replaces the seat's usual name. */
  readonly name?: string;
  readonly lines: readonly Line[];
  /** The most lines that it will need. Room is kept for them, so that a letter never moves away from a finger. */
  readonly room: number;
  /** Whether the lines are written down or only remembered. */
  readonly kept?: 'notebook' | 'memory';
  /** Takes the place of the lines. */
  readonly start?: Action | undefined;
  readonly powers?: readonly Action[];
  /** Letters that wait at the gate, in a game that has too many for the roads. */
  readonly inbox?: readonly Posted[];
}

export interface Road {
  readonly from: Seat;
  readonly to: Seat;
}

export interface Letter extends Action {
  /** `ask` and `tell` are the two phases. */
  readonly look: 'ask' | 'tell' | 'lost';
  /** Written below it. */
  readonly note?: string | undefined;
}

export interface Posted extends Letter {
  readonly from: Seat;
  /** Delivering it would change nothing. */
  readonly isIdle: boolean;
}

/** Something that only the protocol knows how to draw. */
interface Drawing {
  readonly Picture: Component<object>;
  readonly props: object;
}

export function drawing<Props extends object>(Picture: Component<Props>, props: Props): Drawing {
  return { Picture: Picture as Component<object>, props };
}

/** A place on a road. Rows count from the far edge, and each holds one thing for each camp there. */
export interface Stop extends Road {
  readonly row: number;
  readonly letter?: Letter | undefined;
  /** An older letter on the same road. */
  readonly straggler?: Action | undefined;
  readonly power?: Action | undefined;
  /** What became of the last letter. */
  readonly trace?: { readonly icon: IconName; readonly isChosen: boolean };
}

export interface Scene {
  /** The number of moves so far. Letters travel only when it has just gone up by one. */
  readonly turn: number;
  /** The camps along each edge of the valley. Peers all stand on the far edge. */
  readonly far: readonly Seat[];
  readonly near: readonly Seat[];
  readonly campOf: (seat: Seat) => Camp;
  readonly down?: readonly Seat[];
  /** The camp in which the last move happened. */
  readonly active?: Seat | undefined;
  /** The camps that need room for powers at some time in this game. */
  readonly targets?: 'far' | 'all' | undefined;
  readonly rows: number;
  readonly stops: readonly Stop[];
  /** The roads that the last move used. */
  readonly used: readonly Road[];
  /** The letter that the last move let through, and the reply that came straight back. */
  readonly delivered?: Stop | undefined;
  readonly reply?: (Road & { readonly text: string }) | undefined;
  /** Names the red camp. */
  readonly red?: string;
  /** Stands below the valley. */
  readonly chart?: Drawing;
  /** Lies over the valley at dawn. */
  readonly finale?: Drawing;
}
