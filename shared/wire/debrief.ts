/**
 * A presented debrief: everybody shares one cursor in a finished game. The cursor is not written to any log, so the presenter
 * sends it again after a restart, and a follower sends its stance again whenever it enters.
 */
import type { Seat } from '../engine/game/seats.ts';

export const PICTURE_MODES = ['board', 'diagram', 'both'] as const;
export type PictureMode = (typeof PICTURE_MODES)[number];

/** The most characters of a packed side line. Every move of the cursor carries it to the whole audience. */
export const LONGEST_PACKED_LINE = 16_384;

/** The side line that the presenter shows, and the position in it. */
export interface DebriefLine extends DebriefPosition {
  /** The line, packed as in a replay's address. The server passes it on unread, and each page checks it like a link. */
  readonly packed: string;
  /** The presenter hides what comes next, so the line's result is shown only at its end. */
  readonly hidesFuture?: true;
}

export interface DebriefCursor {
  readonly session: string;
  /** The last event that has happened in the game as played; 0 before the first. */
  readonly seq: number;
  /** Game time in milliseconds. It may lie between two events. */
  readonly at: number;
  /** The perspective: everything, or one seat's view. */
  readonly eyes: 'all' | Seat;
  /** Without it, each screen keeps its own choice. */
  readonly picture?: PictureMode;
  /** Shown in place of the game as played, whose position is then the one that the presenter will return to. */
  readonly line?: DebriefLine;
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
