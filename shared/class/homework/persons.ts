/** Which pseudonym a device does an assignment under. */
import type { Outlined } from '../../engine/game/outline.ts';
import type { Person } from '../base/people.ts';
import type { ClassState } from '../base/class.ts';
import { hasBegun, hasFinished, isRestarted, startsAt } from './assignments.ts';
import { isConfirmed, type Device, type Enrolled } from '../people/devices/devices.ts';
import type { NameOf, StudentRecord } from '../people/records/records.ts';
import { leadingPerson } from '../marks/whose-work/homework-work.ts';

export interface Doing extends Enrolled {
  readonly protocols: Outlined;
  readonly nameOf: NameOf;
  readonly assignment: number;
}

/** Whether this is a homework pseudonym that still has a name. A person whose name was deleted starts over. */
const isPerson = ({ nameOf }: Doing, who: string): boolean => who.startsWith('p') && nameOf(who) !== null;

/** The pseudonym under which the work in this record goes on, if it has begun. */
export function personToContinue(doing: Doing, record: StudentRecord): Person | undefined {
  const { protocols, state, assignment } = doing;
  const begun = record.pseudonyms.filter((who) => isPerson(doing, who) && hasBegun(state, assignment, who));
  return leadingPerson(protocols, state, assignment, record, begun);
}

/**
 * Earlier releases kept homework's token only in its tab, so the student who began it may have no device. The first device under
 * their name that opens it may finish it.
 */
export function orphanedWork(doing: Doing, record: StudentRecord, token: string): Person | undefined {
  const { state, assignment } = doing;
  const person = personToContinue(doing, record);
  const devices = startsAt(state, assignment, person ?? '').map(({ device }) => device);
  if (devices.includes(token)) return person;
  // Where every attempt has been deleted, nothing is left to finish.
  const isOrphaned = devices.length > 0 && devices.every((device) => device === undefined);
  return isOrphaned && !isConfirmed(doing, record) && !hasFinished(state, assignment, record) ? person : undefined;
}

/** Undefined if the device needs a new pseudonym. */
export function personFor(doing: Doing, { held, record, part, token }: Device): Person | undefined {
  const isFree = (who: string): boolean => isPerson(doing, who) && !isRestarted(doing.state, doing.assignment, who);
  const own = part.pseudonyms.filter((who) => held.pseudonyms.includes(who));
  return personToContinue(doing, held) ?? orphanedWork(doing, record, token) ?? own.find(isFree);
}

export const nextPerson = ({ people }: ClassState): Person => `p${people + 1}`;
