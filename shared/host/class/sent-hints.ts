/** The hints that instructors have sent. They are held only in memory, so they can't affect a mark. */
import type { Student } from '../../class/base/people.ts';
import type { ClassState } from '../../class/whole/types.ts';
import type { StudentOfClass, StudentView } from '../../wire/class-view.ts';

interface Hint {
  readonly note: string;
  readonly noteOnly: boolean;
  /** The last event of the student's game that the sender had seen. */
  readonly after?: number | undefined;
}

interface SentHint extends Hint {
  readonly id: number;
  readonly occasion: string;
  readonly wasWarned?: true;
}

export class SentHints {
  readonly #latest = new Map<Student, SentHint>();

  /** `now` is in milliseconds since 1970, so that a restarted server doesn't reuse an id. */
  send(state: ClassState, student: Student, hint: Hint, now: number): void {
    const id = Math.max(Math.floor(now), (this.#latest.get(student)?.id ?? 0) + 1);
    this.#latest.set(student, { ...hint, id, occasion: occasionOf(state, student) });
  }

  /** Notes that the referee has raised a new objection on this student's screen. */
  noteWarning(student: Student): void {
    const hint = this.#latest.get(student);
    if (hint !== undefined) this.#latest.set(student, { ...hint, wasWarned: true });
  }

  fieldFor(state: ClassState, student: Student): Pick<StudentView, 'hint' | 'hintNote' | 'hintNoteOnly'> {
    const hint = this.#current(state, student);
    if (hint === undefined) return {};
    return {
      hint: hint.id,
      ...(hint.note !== '' && { hintNote: hint.note }),
      ...(hint.noteOnly && { hintNoteOnly: true }),
    };
  }

  reportOn(state: ClassState, student: Student): Pick<StudentOfClass, 'hinted' | 'hintedAfter' | 'warnedSinceHint'> {
    const hint = this.#current(state, student);
    if (hint === undefined) return {};
    return {
      hinted: true,
      ...(hint.after !== undefined && { hintedAfter: hint.after }),
      ...(hint.wasWarned && { warnedSinceHint: true }),
    };
  }

  /** A hint lasts while the student stays at the same step, seat and game. */
  #current(state: ClassState, student: Student): SentHint | undefined {
    const hint = this.#latest.get(student);
    // Most students have no hint, and checking whether one still applies means searching the class's games.
    return hint !== undefined && hint.occasion === occasionOf(state, student) ? hint : undefined;
  }
}

function occasionOf({ meeting, plan, students, played }: ClassState, student: Student): string {
  const place = students.get(student)?.place;
  const game = place && played.findLast(({ room }) => room === place.room);
  return [meeting, plan.at, place?.seat, game?.session].join(' ');
}
