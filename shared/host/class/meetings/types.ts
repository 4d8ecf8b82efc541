/** What the code for a class's meetings is given by the whole. */
import type { ClassEvent, ClassState, InternalClassCommand } from '#shared/class/whole/types.ts';
import type { Room } from '../../room/room.ts';
import type { ShelvedLog } from '../evidence/shelves.ts';

export type MeetingsLog = ShelvedLog<ClassState, ClassEvent, InternalClassCommand>;

/** What it needs of higher subjects. */
export interface MeetingsHooks {
  /** Reconciles a room with the homework attempt that is played in it. Returns null at once for any other room. */
  readonly settleAttempt: (room: Room) => Promise<unknown> | null;
  /** The concepts that need the most work, which the projector shows after the battles. */
  readonly leadingConcepts: () => readonly string[];
}
