/** Release 0.12.0 took an unknown device's work after the deadline. That work counts only if the student has or gets more time. */
import { withEntry, withoutEntry } from '../base/collections.ts';
import { NO_WORK, scopeKey, workIn } from '../evidence/evidence.ts';
import type { AssignmentTerms, Worksheet, Overdue } from './homework.ts';
import type { Person } from '../base/people.ts';
import { assignmentIn } from './assignments.ts';
import type { StudentRecord } from '../people/records/records.ts';
import { extensionOf, isOpenForStudent } from './deadlines.ts';
import type { HomeworkState, HomeworkEvent } from './types.ts';

/** What a person had done in time. Undefined if all their work counts. */
export function overdueOf(
  state: HomeworkState,
  assignment: number,
  person: Person,
  extension = 0,
): Overdue | undefined {
  const overdue = state.overdue?.get(assignment)?.get(person);
  return overdue && overdue.at >= extension ? overdue : undefined;
}

/** The same, given the student's extension. */
export function overdueFor(
  state: HomeworkState,
  assignment: number,
  record: StudentRecord,
  person: Person,
): Overdue | undefined {
  return overdueOf(state, assignment, person, extensionOf(record, assignment));
}

/** The events that must precede a person's new work. It is in time, so all their work counts from now on. */
export function backInTime(state: HomeworkState, assignment: number, person: Person): readonly HomeworkEvent[] {
  return state.overdue?.get(assignment)?.has(person) ? [{ type: 'overdue-set', assignment, person }] : [];
}

/** The work that is still late after this change to an assignment's terms. */
export function overdueAfter(
  state: HomeworkState,
  assignment: number,
  change: Partial<AssignmentTerms>,
): Pick<HomeworkState, 'overdue'> {
  const terms = assignmentIn(state, assignment);
  const people = state.overdue?.get(assignment);
  if (terms === null || people === undefined) return {};
  const late = [...people].filter(([, { at, section }]) => !isOpenForStudent({ ...terms, ...change }, at, 0, section));
  return { overdue: withEntry(state.overdue, assignment, new Map(late)) };
}

/** The state without this person's late work. Somebody who did nothing in time hasn't begun. */
export function withoutOverdueWork(
  state: HomeworkState,
  assignment: number,
  person: Person,
  overdue: Overdue,
): HomeworkState {
  const { answers, solved, activities } = overdue;
  const everyone = workIn(state.portfolio, { assignment });
  const sheets = state.worksheets.get(assignment) ?? new Map<Person, Worksheet>();
  const work = everyone.get(person) ?? NO_WORK;
  const sheet = sheets.get(person);
  const isEmpty = Object.keys(activities).length === 0;
  const inTime = { ...work, evidence: work.evidence.slice(0, answers), activities };
  return {
    ...state,
    portfolio: withEntry(
      state.portfolio,
      scopeKey({ assignment }),
      isEmpty ? withoutEntry(everyone, person) : withEntry(everyone, person, inTime),
    ),
    worksheets: withEntry(
      state.worksheets,
      assignment,
      isEmpty || !sheet
        ? withoutEntry(sheets, person)
        : withEntry(sheets, person, { ...sheet, solved: sheet.solved.slice(0, solved) }),
    ),
  };
}
