/** The hints that instructors have sent. They are held only in memory, so they can't affect a mark. */
import type { Student } from '../../class/model/people.ts';
import type { ClassState } from '../../class/model/class.ts';
import type { StudentView } from '../../wire/class-view.ts';

interface Hint {
  readonly note: string;
  readonly noteOnly: boolean;
}

export class SentHints {
  readonly #latest = new Map<Student, Hint & { readonly id: number; readonly occasion: string }>();

  /** `now` is in milliseconds since 1970, so that a restarted server doesn't reuse an id. */
  send(state: ClassState, student: Student, hint: Hint, now: number): void {
    const id = Math.max(Math.floor(now), (this.#latest.get(student)?.id ?? 0) + 1);
    this.#latest.set(student, { ...hint, id, occasion: occasionOf(state, student) });
  }

  /** A hint lasts while the student stays at the same step, seat and game. */
  fieldFor(state: ClassState, student: Student): Pick<StudentView, 'hint' | 'hintNote' | 'hintNoteOnly'> {
    const hint = this.#latest.get(student);
    // Return early: most students have no hint, and checking whether one still applies means searching the class's games.
    if (hint === undefined) return {};
    if (hint.occasion !== occasionOf(state, student)) return {};
    return {
      hint: hint.id,
      ...(hint.note !== '' && { hintNote: hint.note }),
      ...(hint.noteOnly && { hintNoteOnly: true }),
    };
  }
}

function occasionOf({ meeting, plan, students, played }: ClassState, student: Student): string {
  const place = students.get(student)?.place;
  const game = place && played.findLast(({ room }) => room === place.room);
  return [meeting, plan.at, place?.seat, game?.session].join(' ');
}
