/** Until when a student may work on an assignment: the class's deadline, their section's, or their extension. */
import type { AssignmentTerms } from './homework.ts';
import type { Section, SectionDeadline } from '../base/sections.ts';
import type { HomeworkState } from './types.ts';
import type { StudentRecord } from '../people/records/records.ts';
import { homeworkColumnId } from '../base/columns.ts';

/** Whether a student may still work on the assignment. An extension holds even after the assignment was closed by hand. */
export function isOpenForStudent(
  terms: Pick<AssignmentTerms, 'open' | 'until' | 'deadlines'>,
  now: number,
  extension = 0,
  section: Section | null = null,
): boolean {
  return now < extension || (terms.open && now < (deadlineFor(terms, section) ?? Infinity));
}

export function isOpenForAnySection(
  terms: Pick<AssignmentTerms, 'open' | 'until' | 'deadlines'>,
  now: number,
): boolean {
  const sections = terms.deadlines?.map(({ section }) => section) ?? [];
  return [null, ...sections].some((section) => isOpenForStudent(terms, now, 0, section));
}

export function deadlineFor(
  { until, deadlines }: Pick<AssignmentTerms, 'until' | 'deadlines'>,
  section: Section | null,
): number | null {
  return deadlines?.find((one) => one.section === section)?.until ?? until;
}

/** The sections' deadlines once this one has been set. Null restores the class's. */
export function deadlinesAfter(
  { assignments }: HomeworkState,
  { assignment, section, until }: { assignment: number; section: Section; until: number | null },
): readonly SectionDeadline[] {
  const others = assignments[assignment - 1]?.deadlines?.filter((one) => one.section !== section) ?? [];
  return until === null ? others : [...others, { section, until }];
}

export function extensionOf(record: StudentRecord | null, assignment: number): number | undefined {
  return record?.adjustments[homeworkColumnId(assignment)]?.until;
}
