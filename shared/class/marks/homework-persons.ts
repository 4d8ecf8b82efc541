/** Which pseudonym a device does an assignment under. */
import type { Outlined } from '../../engine/game/outline.ts';
import { marksInScope } from './scope-marks.ts';
import { countedIn } from './term-marks.ts';
import type { ClassState } from '../model/class.ts';
import type { Person } from '../model/people.ts';
import { devicesAt, hasBegun, hasFinished, hasTried, isRestarted } from '../state/assignments.ts';
import { precedenceIn } from '../students/claims.ts';
import { holderOf, isConfirmed, type Device, type Enrolled } from '../students/devices.ts';
import { secondPartOf, type Newcomer } from '../students/newcomers.ts';
import type { NameOf, StudentRecord } from '../students/records.ts';

export interface Doing extends Enrolled {
  readonly protocols: Outlined;
  readonly nameOf: NameOf;
  readonly assignment: number;
}

/** Whether this is a homework pseudonym that still has a name. A person whose name was deleted starts over. */
const isPerson = ({ nameOf }: Doing, who: string): boolean => who.startsWith('p') && nameOf(who) !== null;

/** The pseudonym under which this student has begun the assignment, if they have. Of several, it is the one that is marked. */
function personIn(doing: Doing, { pseudonyms, parts }: StudentRecord): Person | null {
  const { protocols, state, assignment } = doing;
  const begun = pseudonyms.filter((who) => isPerson(doing, who) && hasBegun(state, assignment, who));
  const tried = begun.filter((who) => hasTried(state, assignment, who));
  const people = tried.length > 0 ? tried : begun;
  const [first = null] = people;
  if (people.length < 2) return first;
  const scope = { assignment };
  return (
    countedIn(protocols, state, scope, marksInScope(protocols, state, scope), { pseudonyms: people, parts }) ?? first
  );
}

/**
 * The pseudonym under which a device that sees only `own` may continue. If the record's marked work is another device's, it may not
 * continue any that could overtake that, which would be a second try.
 */
export function personToContinue(doing: Doing, own: StudentRecord, record: StudentRecord): Person | null {
  const marked = markedPerson(doing, record);
  if (marked === null) return personIn(doing, own);
  const pseudonyms = own.pseudonyms.filter(
    (who) => who === marked || precedenceIn(record, who) > precedenceIn(record, marked),
  );
  return personIn(doing, { ...own, pseudonyms });
}

/** Null unless somebody in the record has tried the assignment. */
function markedPerson(doing: Doing, record: StudentRecord): Person | null {
  const person = personIn(doing, record);
  return person !== null && hasTried(doing.state, doing.assignment, person) ? person : null;
}

/**
 * Earlier releases kept homework's token only in its tab, so the student who began it may have no device. The first device under
 * their name that opens it may finish it.
 */
export function orphanedWork(doing: Doing, record: StudentRecord, token: string): Person | null {
  const { state, assignment } = doing;
  const person = personIn(doing, record);
  if (person === null) return null;
  const devices = devicesAt(state, assignment, person);
  if (devices.includes(token)) return person;
  // Where every attempt has been deleted, nothing is left to finish.
  const isOrphaned = devices.length > 0 && devices.every((device) => device === undefined);
  return isOrphaned && !isConfirmed(doing, record) && !hasFinished(state, assignment, record) ? person : null;
}

/** A pseudonym that the device has already, or else where a new one belongs. */
export function personFor(doing: Doing, device: Device): Person | Omit<Newcomer, 'name'> {
  const { state, assignment } = doing;
  const { own, record, part, claimed, token } = device;
  const begun = personToContinue(doing, own, record) ?? orphanedWork(doing, claimed ?? record, token);
  if (begun !== null) return begun;
  // Work that the device can't see has tried it, so this is a second try, which counts only if the instructor chooses it.
  if (markedPerson(doing, record) !== null)
    return { part: null, fields: { ...secondPartOf(record), holder: holderOf(part), since: part.since } };
  return part.pseudonyms.find((who) => isPerson(doing, who) && !isRestarted(state, assignment, who)) ?? { part };
}

export const nextPerson = ({ people }: ClassState): Person => `p${people + 1}`;
