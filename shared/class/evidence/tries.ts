/** A try is one pseudonym's answers to work that can be done only once. docs/instructors/students.md says which try counts. */
import type { Scope } from '../base/activities.ts';
import type { RecordId, Student, Trust } from '../base/people.ts';

export interface TryStart {
  /** Milliseconds since 1970. It is only shown: the log's order says which try was first. */
  readonly at: number;
  readonly trust: Trust;
  /** The student under whose name it was made. Their record may have been merged since. */
  readonly record: RecordId;
}

export interface TryBegun extends TryStart {
  readonly type: 'try-begun';
  /** Its `meeting` is a number of the gradebook, because a ticket is one try in however many sittings. */
  readonly scope: Scope;
  readonly who: string;
}

/** The pseudonyms under which a student takes the exit ticket: that of the try which counts, and that of the one begun last. */
export interface TicketHolder {
  readonly counted: Student;
  readonly latest: Student;
}
