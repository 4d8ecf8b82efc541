import { recognise, rosterChange, type RosterEntry, type Unticked } from '#shared/class/people/roster/roster.ts';

/** The roster entries that appear in the uploaded list only in rows that are left out. */
export function leaversOn(
  roster: readonly RosterEntry[],
  { students, leftOut }: { readonly students: readonly RosterEntry[]; readonly leftOut: readonly RosterEntry[] },
): readonly RosterEntry[] {
  if (leftOut.length === 0) return [];
  const staying = recognise(roster, students, 'add');
  const leaving = recognise(roster, leftOut, 'add');
  return roster.filter((entry) => leaving.has(entry) && !staying.has(entry));
}

export function withoutLeavers(
  roster: readonly RosterEntry[],
  students: readonly RosterEntry[],
  leavers: readonly RosterEntry[],
  unticked: Unticked,
): readonly RosterEntry[] {
  const after = rosterChange(roster, students, 'add', unticked);
  return after.roster.filter((entry) => !leavers.includes(after.earlier.get(entry) ?? entry));
}
