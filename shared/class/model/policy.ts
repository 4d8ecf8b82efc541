/** The choices on which the same command differs between senders. `POLICY` in `../class.ts` has today's. */
import type { Outline } from '../../engine/game/outline.ts';
import type { SeatPlace, Student } from './people.ts';
import type { StoredStep } from './plan.ts';

type Places = ReadonlyMap<Student, SeatPlace>;

/** Gives a room's students their places in its next game. */
export type Rotation = (outline: Outline, armies: number, places: Places) => Places;

export interface Policy {
  /** Who makes an activity count for those who did nothing in it: the instructor, or any student who takes part. */
  readonly countedBy: 'instructor' | 'students';
  /** Whether `count-activity` also decides on activities that the class has left. */
  readonly countsEarlier: boolean;
  /** Whether missions are the protocol's campaign on a road, such as the march, or nights of the protocol itself. */
  readonly marches: boolean;
  /** A step as the sender is shown it, which is what they start. */
  readonly shown: (step: StoredStep) => StoredStep;
  /** How seats change between single games. */
  readonly rotation: Rotation;
  /** Whether the player who then becomes the partner in a pair that the instructor has made stays one, although a bot has a seat. */
  readonly keepsPairs: boolean;
  /** Whether a new meeting is the first of those that the instructor has prepared. */
  readonly takesPreparedMeeting: boolean;
  /** Whether a warm-up that names no puzzle passes over those that the class has been set elsewhere. */
  readonly skipsSetPuzzles: boolean;
  /** The plan of a new meeting that wasn't prepared, given the last one's. */
  readonly nextPlan: (outline: Outline, last: readonly StoredStep[]) => readonly StoredStep[];
}
