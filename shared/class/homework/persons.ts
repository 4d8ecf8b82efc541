/** Which pseudonym a student does an assignment under, and what they bring along from their others. */
import type { Outlined } from '../../engine/game/outline.ts';
import { isHomeworkPseudonym, type Person } from '../base/people.ts';
import { isSecondary, type StudentRecord } from '../people/records/records.ts';
import { isRestarted } from './assignments.ts';
import { hasBegun } from './attempts.ts';
import { isCarriedOver, leadingPerson, longestRun, workInTime, workOnSheet } from './counted-homework.ts';
import { contentsOf, ownTask, requiredStreakOf, type Task, type Worksheet } from './homework.ts';
import type { HomeworkState, RunsCarried } from './types.ts';

/** The pseudonym under which a student's work on an assignment goes on. Undefined if they haven't begun. */
export function personToContinue(
  protocols: Outlined,
  state: HomeworkState,
  assignment: number,
  record: StudentRecord,
): Person | undefined {
  const begun = record.pseudonyms.filter((who) => hasBegun(state, assignment, who));
  if (begun.length < 2) return begun[0];
  const inTime = workInTime(state, assignment, record);
  const counted = leadingPerson(protocols, inTime.state, assignment, record, inTime.people);
  return begun.find((who) => who === counted) ?? begun[0];
}

/** Undefined if the student needs a new pseudonym. */
export function personFor(
  protocols: Outlined,
  state: HomeworkState,
  assignment: number,
  record: StudentRecord,
): Person | undefined {
  const isFree = (who: string): boolean =>
    isHomeworkPseudonym(who) && !isRestarted(state, assignment, who) && !isSecondary(record, who);
  return personToContinue(protocols, state, assignment, record) ?? record.parts[0].pseudonyms.find(isFree);
}

export const nextPerson = ({ personCount }: HomeworkState): Person => `p${personCount + 1}`;

function sheetsOf(state: HomeworkState, assignment: number, record: StudentRecord): readonly Worksheet[] {
  const inTime = workInTime(state, assignment, record);
  return inTime.people.flatMap((who) => inTime.state.worksheets.get(assignment)?.get(who) ?? []);
}

/** The worksheet with everything that the student has solved, under any pseudonym. */
export function withAllSolved(state: HomeworkState, record: StudentRecord, sheet: Worksheet): Worksheet {
  const sheets = [sheet, ...sheetsOf(state, sheet.assignment, record)];
  return { ...sheet, solved: [...new Set(sheets.flatMap(({ solved }) => solved))] };
}

/** What must be logged before a merged student goes on with homework until it is mastered. Null if nothing. */
export function runsToCarry(
  stored: HomeworkState,
  task: Task,
  record: StudentRecord,
  sheet: Worksheet,
): RunsCarried | null {
  if (requiredStreakOf(task) === undefined) return null;
  const { assignment, person } = sheet;
  const { state, people } = workInTime(stored, assignment, record);
  const others = sheetsOf(stored, assignment, record).filter(
    (one) => one.person !== person && !isCarriedOver(state, assignment, people, one.person),
  );
  if (others.length === 0) return null;
  const { concepts } = contentsOf(ownTask(task, sheet.concepts));
  const runs = concepts.map((concept) => [concept, longestRun(state, task, [sheet, ...others], concept).run] as const);
  const answersOn = (one: Worksheet): number => workOnSheet(state, one).evidence.length;
  const from = { ...sheet.carried?.from, ...Object.fromEntries(others.map((one) => [one.person, answersOn(one)])) };
  const carried = { after: workOnSheet(stored, sheet).evidence.length, runs: Object.fromEntries(runs), from };
  return { type: 'runs-carried', assignment, person, carried };
}
