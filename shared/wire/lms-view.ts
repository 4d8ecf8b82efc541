/** A launch from an LMS, and the sending of grades to it, as pages see them. */
import type { Score, ScoreRefusal, Sending } from '../class/lms/scores.ts';
import type { RosterEntry } from '../class/people/roster/roster.ts';

export interface LaunchView {
  /** Shows for an hour who has come, and from which course. */
  readonly proof: string;
  /** The same in every launch by this account. */
  readonly person: string;
  readonly role: 'student' | 'teacher';
  readonly name: string;
  /** The course's title. */
  readonly title: string;
  /** The class that it is connected to. */
  readonly code: string | null;
}

/** A student. The identifiers tell namesakes apart. */
export type NamedStudent = Pick<RosterEntry, 'id' | 'email' | 'username'> & { readonly name: string | null };

export interface ChangeView {
  readonly student: NamedStudent;
  /** The column's title in the course. */
  readonly column: string;
  readonly from: Score;
  readonly to: Score;
}

export interface GradesPreview {
  readonly digest: string;
  /** The columns that get any scores. `isNew`: the course doesn't have it yet. */
  readonly columns: readonly { readonly title: string; readonly isNew: boolean; readonly scores: number }[];
  /** The first scores that replace or erase an earlier one, and how many there are in all. */
  readonly replaced: readonly ChangeView[];
  readonly replacedCount: number;
  readonly over100: readonly NamedStudent[];
  /** The titles of the columns that students can't see yet. */
  readonly sealed: readonly string[];
  /** Students who get nothing, because they aren't tied to anybody who is in the course now. */
  readonly notInCourse: readonly NamedStudent[];
  /** The course's students who aren't on the roster, and haven't been left out. Only for those who may change it. */
  readonly newcomers: readonly RosterEntry[];
}

export interface SendingView extends Omit<Sending, 'columns'> {
  /** How many scores have been neither taken nor refused, and whose. */
  readonly left: number;
  readonly unsent: readonly NamedStudent[];
  readonly refusals: readonly (ScoreRefusal & {
    readonly count: number;
    readonly students: readonly NamedStudent[];
    readonly columns: readonly string[];
  })[];
}
