/** The events with which a student leaves a seat or the class. */
import type { SeatPlace, Student } from '../base/people.ts';
import type { PeopleState, PeopleEvent } from './types.ts';

export function isSameSeat(a: SeatPlace | null, b: SeatPlace | null): boolean {
  return a !== null && b !== null && a.room === b.room && a.seat === b.seat && a.seat !== null;
}

export function withdrawStudent(state: PeopleState, student: Student, asks: boolean): readonly PeopleEvent[] {
  return [...promoted(state, student, null), { type: 'withdrew', student, asks }];
}

export function deletePeople(state: PeopleState, who: readonly string[]): readonly PeopleEvent[] {
  return [...who.flatMap((one) => promoted(state, one, null)), { type: 'deleted', who }];
}

/** When the player of a pair leaves the seat, the partner becomes the player. */
export function promoted({ students }: PeopleState, student: Student, to: SeatPlace | null): readonly PeopleEvent[] {
  const from = students.get(student)?.place ?? null;
  if (from?.role !== 'player' || isSameSeat(from, to)) return [];
  const second = [...students].find(
    ([other, { place }]) => other !== student && place?.role === 'partner' && isSameSeat(place, from),
  );
  return second ? [{ type: 'placed', student: second[0], place: from }] : [];
}
