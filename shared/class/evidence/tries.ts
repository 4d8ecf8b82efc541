/** A try is one pseudonym's answers to work that can be done only once. Only a merge gives a student two. */
import type { Scope } from '../base/activities.ts';
import type { RecordId } from '../base/people.ts';

export interface TryStart {
  /** Milliseconds since 1970. It is only shown: the log's order says which try was first. */
  readonly at: number;
  /** Only release 0.12.0 logged these: how well the device was known, and the student under whose name it worked. */
  readonly trust?: 'proof' | 'known' | 'unknown';
  readonly record?: RecordId;
}

export interface TryBegun extends TryStart {
  readonly type: 'try-begun';
  /** Its `meeting` is a number of the gradebook, because a ticket is one try in however many sittings. */
  readonly scope: Scope;
  readonly who: string;
}
