/** What the code for a class's people is given by the whole. */
import type { PeopleState, PeopleInternalCommand, PeopleEvent } from '#shared/class/people/types.ts';
import type { Joined, Person } from '#shared/class/base/people.ts';
import type { Register, StudentRecord } from '#shared/class/people/records/records.ts';
import type { ClassLog } from '../base/log.ts';
import type { WorkLookup } from '#shared/class/people/devices/newcomers.ts';

export type PeopleLog = ClassLog<PeopleState, PeopleEvent, PeopleInternalCommand>;

/** What it needs of higher subjects. */
export interface PeopleHooks {
  /** The pseudonyms under which homework is done, in the durable state. */
  readonly homeworkPseudonyms: () => ReadonlySet<Person>;
  /** Renames the member with this token in every room of the meeting. Null deletes the name. */
  readonly renameInRooms: (token: string, name: string | null) => Promise<void>;
  /** The meetings and homework that have ended for a student who joins now. */
  readonly joinedNow: () => Joined;
  /** What each pseudonym has done so far, in meetings and in homework. */
  readonly workLookup: () => WorkLookup;
  /** Deletes what is kept elsewhere about the students who are no longer in the register. */
  readonly afterEdit: (before: Register, after: Register) => Promise<void>;
  /** Whether any of the record's pseudonyms has work in the gradebook. */
  readonly hasHandedIn: (record: StudentRecord) => boolean;
}
