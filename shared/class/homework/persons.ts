/** Which pseudonym a device does an assignment under. */
import type { Outlined } from '../../engine/game/outline.ts';
import type { Person } from '../base/people.ts';
import { hasBegun, hasFinished, isRestarted, startsAt, assignmentIn } from './assignments.ts';
import { isConfirmed, type Device, type Enrolled } from '../people/devices/devices.ts';
import type { NameOf, StudentRecord } from '../people/records/records.ts';
import { requiredStreakOf } from './homework.ts';
import { NO_WORK, workIn } from '../evidence/evidence.ts';
import { participationOf } from '../evidence/work-marks.ts';
import { worksheetScore } from './worksheet-score.ts';
import { countedTry } from '../evidence/counted-try.ts';
import type { HomeworkState } from './types.ts';

export interface Doing extends Enrolled<HomeworkState> {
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

export const nextPerson = ({ people }: HomeworkState): Person => `p${people + 1}`;

/** Whether the pseudonym has answered anything in homework that has one try. */
export function hasHomeworkTry(state: HomeworkState, assignment: number, who: Person): boolean {
  const { evidence, shelved } = workIn(state.portfolio, { assignment }).get(who) ?? NO_WORK;
  return (evidence.length > 0 || shelved !== undefined) && hasOneTry(state, assignment);
}

export function hasOneTry(state: HomeworkState, number: number): boolean {
  const assignment = assignmentIn(state, number);
  return assignment !== null && !('task' in assignment && requiredStreakOf(assignment.task) !== undefined);
}

/** The pseudonym whose try counts. If there is no try, it is the one that has got furthest. */
export function leadingPerson(
  protocols: Outlined,
  state: HomeworkState,
  assignment: number,
  record: StudentRecord,
  people: readonly Person[],
): Person | undefined {
  if (people.length < 2) return people[0];
  const scope = { assignment };
  const terms = assignmentIn(state, assignment);
  const progress = (who: Person): number => {
    const sheet = state.worksheets.get(assignment)?.get(who);
    if (!sheet || !terms || !('task' in terms))
      return participationOf(workIn(state.portfolio, scope).get(who) ?? NO_WORK).participation;
    const { done, size } = worksheetScore(protocols, state, terms.task, sheet);
    // Each mistake lengthens homework that goes on until it is mastered.
    return requiredStreakOf(terms.task) === undefined ? done : done - size;
  };
  const tries = people.filter((who) => hasHomeworkTry(state, assignment, who));
  return countedTry(state, scope, record, tries, progress) ?? people.toSorted((a, b) => progress(b) - progress(a))[0];
}
