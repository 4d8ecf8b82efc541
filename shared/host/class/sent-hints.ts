/** The hints that instructors have sent. They are held only in memory, so they can't affect a mark. */
import type { Student } from '../../class/model/people.ts';
import type { ClassState } from '../../class/model/state.ts';
import type { StudentView } from '../../wire/class-view.ts';

export class SentHints {
  readonly #latest = new Map<Student, { readonly id: number; readonly occasion: string }>();

  /** `now` is in milliseconds since 1970, so that a restarted server doesn't reuse an id. */
  send(state: ClassState, student: Student, now: number): void {
    const id = Math.max(Math.floor(now), (this.#latest.get(student)?.id ?? 0) + 1);
    this.#latest.set(student, { id, occasion: occasionOf(state, student) });
  }

  /** A hint lasts while the student stays at the same step, seat and game. */
  fieldFor(state: ClassState, student: Student): Pick<StudentView, 'hint'> {
    const hint = this.#latest.get(student);
    if (hint === undefined) return {};
    return hint.occasion === occasionOf(state, student) ? { hint: hint.id } : {};
  }
}

function occasionOf({ meeting, plan, students, played }: ClassState, student: Student): string {
  const place = students.get(student)?.place;
  const game = place && played.findLast(({ room }) => room === place.room);
  return [meeting, plan.at, place?.seat, game?.session].join(' ');
}
