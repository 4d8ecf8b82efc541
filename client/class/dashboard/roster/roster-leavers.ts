/** What leaving out a list's rows means for the students among them who are already on the roster. */
import { recognise, rosterChange, type RosterEntry } from '../../../../shared/class/students/roster.ts';

/** The roster's entries that the list has only in rows that are left out. */
export function leaversOn(
  roster: readonly RosterEntry[],
  { students, leftOut }: { readonly students: readonly RosterEntry[]; readonly leftOut: readonly RosterEntry[] },
): readonly RosterEntry[] {
  if (leftOut.length === 0) return [];
  const [staying, leaving] = [recognise(roster, students, 'add'), recognise(roster, leftOut, 'add')];
  return roster.filter((entry) => leaving.has(entry) && !staying.has(entry));
}

/** The whole roster after `students` are added and the `leavers` are taken off. */
export function withoutLeavers(
  roster: readonly RosterEntry[],
  students: readonly RosterEntry[],
  leavers: readonly RosterEntry[],
): readonly RosterEntry[] {
  const after = rosterChange(roster, students, 'add');
  return after.roster.filter((entry) => !leavers.includes(after.earlier.get(entry) ?? entry));
}
