/** A presented debrief: everybody shares one cursor in a finished game. The cursor is not written to any log. */
import type { Seat } from '../engine/game/seats.ts';

export interface DebriefCursor {
  readonly session: string;
  /** The last event that has happened; 0 before the first. */
  readonly seq: number;
  /** Game time in milliseconds. It may lie between two events. */
  readonly at: number;
  /** The perspective: everything, or one seat's view. */
  readonly eyes: 'all' | Seat;
}

export type DebriefPosition = Pick<DebriefCursor, 'seq' | 'at'>;
export const DEBRIEF_START: DebriefPosition = { seq: 0, at: 0 };

/** What a follower does: follows the presenter, looks elsewhere in the same game, or does something else. */
export const FOLLOWER_STATES = ['follows', 'wanders', 'away'] as const;
export type FollowerState = (typeof FOLLOWER_STATES)[number];

/** Counts people, not tabs. The presenter is not counted. */
export interface FollowerCounts {
  readonly follow: number;
  readonly wander: number;
}

/** `room`: the room that the cursor applies to. Null for the whole class. */
export interface DebriefFrame {
  readonly room: string | null;
  /** Null: the presentation has ended. */
  readonly cursor: DebriefCursor | null;
}

export interface FollowersFrame extends FollowerCounts {
  readonly room: string | null;
}
