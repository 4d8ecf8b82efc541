/** Which students an assignment is for, and which concepts each of them practises in it. */
import type { Concept } from '../../learning/questions/concepts.ts';
import type { Worksheet } from './homework.ts';
import type { RecordId } from '../base/people.ts';
import type { HomeworkState } from './types.ts';
import { hasBegun, startsAt } from './attempts.ts';
import { isRestarted } from './assignments.ts';

/** What homework needs of a student's record. */
export interface Assignee {
  readonly pseudonyms: readonly string[];
  readonly parts: readonly {
    readonly id: RecordId;
    readonly secondary?: readonly string[] | undefined;
  }[];
}

/**
 * Whether this student gets the assignment. A chosen record passes it on to the one that it is merged into, and whoever has
 * begun it keeps it when their work is moved to another record. `record` is null for somebody who hasn't signed in.
 */
export function isAssignedTo(state: HomeworkState, number: number, record: Assignee | null): boolean {
  const chosen = state.assignments[number - 1]?.records;
  if (chosen === undefined || record === null) return true;
  const hasWorked = (who: string): boolean => hasBegun(state, number, who) || isRestarted(state, number, who);
  return record.parts.some(({ id }) => chosen.includes(id)) || givenTo(state, number, record).some(hasWorked);
}

/** The student's worksheets that have the concepts which they were given. */
export function givenSheets(state: HomeworkState, number: number, record: Assignee): readonly Worksheet[] {
  return givenTo(state, number, record)
    .flatMap((who) => state.worksheets.get(number)?.get(who) ?? [])
    .filter(({ by, concepts }) => by === undefined || concepts !== undefined);
}

/** The concepts of an assignment's `practice` that are this student's. Undefined if they get the whole task. */
export function conceptsFor(
  state: HomeworkState,
  number: number,
  record: Assignee | null,
): readonly Concept[] | undefined {
  if (state.assignments[number - 1]?.practice === undefined || record === null) return undefined;
  const [sheet] = givenSheets(state, number, record);
  return sheet === undefined ? practiceFor(state, number, record) : sheet.concepts;
}

/** The concepts that the instructor chose for this student, if any. */
export function practiceFor(state: HomeworkState, number: number, record: Assignee): readonly Concept[] | undefined {
  const { practice = [] } = state.assignments[number - 1] ?? {};
  const own = practice.filter(({ records }) => record.parts.some(({ id }) => records.includes(id)));
  return own.length === 0 ? undefined : own.map(({ concept }) => concept);
}

/**
 * The pseudonyms whose work on an assignment shows that it was given to the student. Release 0.12.0 let a device that had only typed
 * a name do any assignment, which changed neither whom it was for nor their concepts.
 */
function givenTo(state: HomeworkState, number: number, { pseudonyms, parts }: Assignee): readonly string[] {
  return pseudonyms.filter((who) => {
    const by = startsAt(state, number, who)[0]?.by;
    const isSecondary = parts.some(({ secondary }) => secondary?.includes(who));
    return !isSecondary && (by === undefined || (by.trust !== 'unknown' && by.isChosen === true));
  });
}
