/** A presented debrief: everybody shares one cursor in a finished game. The cursor is not written to any log. */
import type { Seat } from '../engine/game/seats.ts';

export interface DebriefCursor {
  readonly session: string;
  /** The last event that has happened; 0 before the first. */
  readonly seq: number;
  /** Game time in milliseconds: between two events. */
  readonly at: number;
  /** The perspective: everything, or one seat's view. */
  readonly eyes: 'all' | Seat;
}

/** Where a debrief can begin. */
export type DebriefPlace = Pick<DebriefCursor, 'seq' | 'at'>;
export const BEGINNING: DebriefPlace = { seq: 0, at: 0 };

/** What a follower does: follows the presenter, looks elsewhere in the same game, or does something else. */
export const STANCES = ['follows', 'wanders', 'away'] as const;
export type Stance = (typeof STANCES)[number];

/** Counts people, not tabs. The presenter is not counted. */
export interface Followers {
  readonly follow: number;
  readonly wander: number;
}

/** `room`: the room that the cursor applies to. Null for the whole class. */
export interface DebriefFrame {
  readonly room: string | null;
  /** Null: the presentation has ended. */
  readonly cursor: DebriefCursor | null;
}

export interface FollowersFrame extends Followers {
  readonly room: string | null;
}
