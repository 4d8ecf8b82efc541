/** Reads the two columns of Submitty's lists that mean more than they seem to: the registration section and the group. */
import { headingKey, type Cells } from './roster-columns.ts';
import { plainNumber } from './roster-numbers.ts';
import type { Flagger, StatusFlag } from './roster-status.ts';

/** Submitty never erases a student who drops the course, but moves them to the registration section NULL. */
export function nullSectionFlag(head: Cells | null, cells: Cells): StatusFlag | null {
  const column = head?.findIndex((heading) => headingKey(heading) === 'registrationsection') ?? -1;
  const section = cells[column] ?? '';
  return /^null$/i.test(section) ? { label: `${head?.[column]}: ${section}`, standing: 'left' } : null;
}

/** A group is a role, written as its name or its number. */
const GROUPS = new Map(
  Object.entries({
    1: 'Instructor',
    2: 'Full Access Grader (Grad TA)',
    3: 'Limited Access Grader (Mentor)',
    4: 'Student',
  }),
);
const groupIn = (cell: string): string => GROUPS.get(plainNumber(cell)) ?? cell;

/** Headings that hardly any other list has. */
const OWN_HEADING = /^(registration(section|subsection|type)|rotati(on|ng)section)$/;
const PERSON_HEADINGS = [/^userid$/, /^(given|first)name$/, /^(family|last)name$/];

/**
 * Returns a function that flags the staff, or null unless this column has Submitty's groups. `cells` are those that aren't
 * empty. Teams are numbered from 1 too, so a number leaves nobody out unless at least half of the rows are students'.
 */
export function groupFlaggerFor(head: Cells | null, column: number, cells: Cells): Flagger | null {
  const heading = head?.[column] ?? '';
  if (!/^(user)?group$/.test(headingKey(heading))) return null;
  const groups = cells.map(groupIn);
  if (!groups.every((group) => [...GROUPS.values()].includes(group))) return null;
  const hasHeading = (pattern: RegExp): boolean => (head ?? []).some((one) => pattern.test(headingKey(one)));
  const isSure = groups.filter((group) => group === 'Student').length >= groups.length / 2;
  if (!hasHeading(OWN_HEADING) && !(isSure && PERSON_HEADINGS.every(hasHeading))) return null;
  return (cell) => {
    const group = groupIn(cell);
    if (cell === '' || group === 'Student') return null;
    if (group === cell) return { label: `${heading}: ${group}`, standing: 'staff' };
    return { label: `${heading}: ${plainNumber(cell)} = ${group}`, standing: isSure ? 'staff' : 'unknown' };
  };
}
