/** What the code for a class's people is given by the whole. */
import type { PeopleState, PeopleInternalCommand, PeopleEvent } from '#shared/class/people/types.ts';
import type { Joined, Person } from '#shared/class/base/people.ts';
import type { NameOf, Register, StudentRecord } from '#shared/class/people/records/records.ts';
import type { ClassLog } from '../base/log.ts';
import type { TypedWork } from '#shared/class/people/sign-in/verification.ts';

export type PeopleLog = ClassLog<PeopleState, PeopleEvent, PeopleInternalCommand>;

/** What it needs of higher subjects. */
export interface PeopleHooks {
  /** The pseudonyms under which homework is done, in the durable state. */
  readonly homeworkPseudonyms: () => ReadonlySet<Person>;
  /** Renames the member with this token in every room of the meeting. Null deletes the name. */
  readonly renameInRooms: (token: string, name: string | null) => Promise<void>;
  /** The meetings and homework that have ended for a student who joins now. */
  readonly joinedNow: () => Joined;
  readonly sitting: () => number;
  readonly hasCourse: () => boolean;
  /** Whether a pseudonym has done anything so far, in meetings or in homework. */
  readonly hasWorked: (who: string) => boolean;
  /** The meetings and the homework that somebody has come to as this student. Null if there are none. */
  readonly typedWork: (record: StudentRecord) => TypedWork | null;
  /** Reads the records of earlier releases as today's. */
  readonly upgrade: (register: Register, nameOf: NameOf) => Register;
  /** Dismisses the browsers that an edit has signed out, and deletes what is kept elsewhere about the students who are gone. */
  readonly afterEdit: (before: Register, after: Register) => Promise<void>;
}
