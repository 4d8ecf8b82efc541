/** Which students an assignment is for, and which concepts each of them practises in it. */
import type { Concept } from '../../learning/questions/concepts.ts';
import type { Starter, Worksheet } from './homework.ts';
import { isHomeworkPseudonym, type RecordId } from '../base/people.ts';
import type { HomeworkState } from './types.ts';
import { hasBegun, startsAt } from './attempts.ts';
import { isRestarted } from './assignments.ts';
import { workIn } from '../evidence/evidence.ts';

/** What homework needs of a student's record. */
export interface Assignee {
  readonly pseudonyms: readonly string[];
  readonly parts: readonly {
    readonly id: RecordId;
    readonly pseudonyms: readonly string[];
    readonly unknown?: true | undefined;
  }[];
  readonly since?: number;
}

/**
 * Whether this student gets the assignment. A chosen record passes it on to the one that it is merged into, and whoever has
 * begun it keeps it when their work is moved to another record. `record` is null for a stranger, who may do any of them, or
 * trying names would show who was chosen.
 */
export function isAssignedTo(state: HomeworkState, number: number, record: Assignee | null): boolean {
  const chosen = state.assignments[number - 1]?.records;
  if (chosen === undefined || record === null || cameAfter(record, number)) return true;
  const hasWorked = (who: string): boolean => hasBegun(state, number, who) || isRestarted(state, number, who);
  return record.parts.some(({ id }) => chosen.includes(id)) || givenTo(state, number, record).some(hasWorked);
}

export function starterOf(state: HomeworkState, number: number, record: Assignee | null, by: Starter): Starter {
  const chosen = state.assignments[number - 1]?.records ?? [];
  return record?.parts.some(({ id }) => chosen.includes(id)) ? { ...by, isChosen: true } : by;
}

/** The student's worksheets that have the concepts which they were given. */
export function givenSheets(state: HomeworkState, number: number, record: Assignee): readonly Worksheet[] {
  return givenTo(state, number, record)
    .flatMap((who) => state.worksheets.get(number)?.get(who) ?? [])
    .filter(({ by, concepts }) => by === undefined || concepts !== undefined);
}

/** Whether a device without proof came after the assignment was given. It then isn't told whom that is for. */
export const cameAfter = ({ since = 0 }: Assignee, number: number): boolean => number <= since;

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
  return own.length === 0 || cameAfter(record, number) ? undefined : own.map(({ concept }) => concept);
}

/** Whether the student has answered the last question, solved the last puzzle or played the lesson to its end. */
export function hasFinished({ portfolio }: HomeworkState, assignment: number, record: Assignee | null): boolean {
  const isDone = (who: string) => workIn(portfolio, { assignment }).get(who)?.activities['homework end'] === true;
  return record?.pseudonyms.some((who) => isHomeworkPseudonym(who) && isDone(who)) ?? false;
}

/**
 * The pseudonyms whose work on an assignment shows that it was given to the student. A device that has only typed a name may do any
 * assignment, and that changes neither whom it is for nor their concepts. Earlier releases didn't note under whose name work began.
 */
function givenTo(state: HomeworkState, number: number, { pseudonyms, parts }: Assignee): readonly string[] {
  const unknown = parts.flatMap((part) => (part.unknown ? part.pseudonyms : []));
  return pseudonyms.filter((who) => {
    const by = startsAt(state, number, who)[0]?.by;
    return !unknown.includes(who) && (by === undefined || (by.trust !== 'unknown' && by.isChosen === true));
  });
}
