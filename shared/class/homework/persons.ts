/** Which pseudonym a device does an assignment under. */
import type { Outlined } from '../../engine/game/outline.ts';
import { isHomeworkPseudonym, type Person } from '../base/people.ts';
import { isRestarted } from './assignments.ts';
import { hasBegun, startsAt } from './attempts.ts';
import { hasFinished } from './assignees.ts';
import { isConfirmed, type Device, type DeviceLookup } from '../people/devices/devices.ts';
import type { NameOf, StudentRecord } from '../people/records/records.ts';
import type { HomeworkState } from './types.ts';
import { leadingPerson } from './counted-homework.ts';

export interface PersonLookup extends DeviceLookup<HomeworkState> {
  readonly protocols: Outlined;
  readonly nameOf: NameOf;
  readonly assignment: number;
}

/** Whether this is a homework pseudonym that still has a name. A person whose name was deleted starts over. */
const isPerson = ({ nameOf }: PersonLookup, who: string): boolean => isHomeworkPseudonym(who) && nameOf(who) !== null;

/** The pseudonym under which the work in this record goes on, if it has begun. */
export function personToContinue(lookup: PersonLookup, record: StudentRecord): Person | undefined {
  const { protocols, state, assignment } = lookup;
  const begun = record.pseudonyms.filter((who) => isPerson(lookup, who) && hasBegun(state, assignment, who));
  return leadingPerson(protocols, state, assignment, record, begun);
}

/**
 * Earlier releases kept homework's token only in its tab, so the student who began it may have no device. The first device under
 * their name that opens it may finish it.
 */
export function orphanedWork(lookup: PersonLookup, record: StudentRecord, token: string): Person | undefined {
  const { state, assignment } = lookup;
  const person = personToContinue(lookup, record);
  const devices = startsAt(state, assignment, person ?? '').map(({ device }) => device);
  if (devices.includes(token)) return person;
  // Where every attempt has been deleted, nothing is left to finish.
  const isOrphaned = devices.length > 0 && devices.every((device) => device === undefined);
  return isOrphaned && !isConfirmed(lookup, record) && !hasFinished(state, assignment, record) ? person : undefined;
}

/** Undefined if the device needs a new pseudonym. */
export function personFor(lookup: PersonLookup, { held, record, part, token }: Device): Person | undefined {
  const isFree = (who: string): boolean => isPerson(lookup, who) && !isRestarted(lookup.state, lookup.assignment, who);
  const own = part.pseudonyms.filter((who) => held.pseudonyms.includes(who));
  return personToContinue(lookup, held) ?? orphanedWork(lookup, record, token) ?? own.find(isFree);
}

export const nextPerson = ({ personCount }: HomeworkState): Person => `p${personCount + 1}`;
