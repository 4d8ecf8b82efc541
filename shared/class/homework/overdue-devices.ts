/** An unknown device isn't told of its student's extensions. So it may work after the deadline, which counts only with one. */
import { withEntry, withoutEntry } from '../base/collections.ts';
import { NO_WORK, scopeKey, workIn } from '../evidence/evidence.ts';
import type { AssignmentTerms, Worksheet, WorkTerms, Overdue } from './homework.ts';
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

/** The same, given the student's extension. An unknown device is shown all its work, or it would learn whether there is one. */
export function overdueFor(
  state: HomeworkState,
  assignment: number,
  record: StudentRecord,
  person: Person,
): Overdue | undefined {
  return overdueOf(state, assignment, person, record.isUnknown ? Infinity : extensionOf(record, assignment));
}

/** The events that must precede a person's work at this time. */
export function noteOverdue(
  state: HomeworkState,
  { assignment, person, at, extension, section }: WorkTerms & { assignment: number; person: Person; at: number },
): readonly HomeworkEvent[] {
  const terms = assignmentIn(state, assignment);
  const event = { type: 'overdue-set', assignment, person } as const;
  if (terms === null || isOpenForStudent(terms, at, extension, section))
    return state.overdue?.get(assignment)?.has(person) ? [event] : [];
  if (overdueOf(state, assignment, person, extension)) return [];
  const { evidence, shelved, activities } = workIn(state.portfolio, { assignment }).get(person) ?? NO_WORK;
  const solved = state.worksheets.get(assignment)?.get(person)?.solved.length ?? 0;
  const answers = shelved?.answered ?? evidence.length;
  return [{ ...event, overdue: { at, ...(section && { section }), answers, solved, activities } }];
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
