/** The members that a room should have, according to its class. */
import type { SeatPlace, Student } from '../../class/events.ts';
import type { ClassState } from '../../class/state.ts';

export interface DesiredStudent {
  readonly student: Student;
  /** The token's hash. */
  readonly token: string;
  readonly as: SeatPlace['role'];
  readonly seat: SeatPlace['seat'];
}

export function desiredMembers({ students }: ClassState, code: string): readonly DesiredStudent[] {
  return [...students].flatMap(([student, { token, place }]) =>
    place?.room === code ? [{ student, token, as: place.role, seat: place.seat }] : [],
  );
}
