/** What the code for a class's meetings is given by the whole. */
import type { MeetingsState, MeetingsInternalCommand, MeetingsEvent } from '#shared/class/meetings/types.ts';
import type { Room } from '../../room/room.ts';
import type { ClassLog } from '../base/log.ts';

export type MeetingsLog = ClassLog<MeetingsState, MeetingsEvent, MeetingsInternalCommand>;

/** What it needs of higher subjects. */
export interface MeetingsHooks {
  /** Reconciles a room with the homework attempt that is played in it. Returns null at once for any other room. */
  readonly settleAttempt: (room: Room) => Promise<unknown> | null;
  /** The concepts that need the most work, which the projector shows after the battles. */
  readonly leadingConcepts: () => readonly string[];
}
