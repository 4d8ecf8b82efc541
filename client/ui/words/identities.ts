/** Tells students apart on the dashboard, by their identifiers on the roster. */
import type { RecordView } from '#shared/class/people/records/records.ts';
import { grouped, memo } from '#shared/class/base/collections.ts';
import { identifiersOf, rosterKeysOf, type Identifiers, type RosterEntry } from '#shared/class/people/roster/roster.ts';
import { plainKey } from '#shared/engine/room/names.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import { m } from '#messages';

/** Adds the first identifier, if there is one: "Wang Wei · 0012". */
export function withIdentifier(name: string, entry: Identifiers | undefined): string {
  return [name, ...(entry === undefined ? [] : identifiersOf(entry).slice(0, 1))].join(' · ');
}

export function studentRecordLabel(record: RecordView): string {
  return withIdentifier(record.name ?? m.room_nameless(), record);
}

/** Indexes the roster by the keys with which the server identifies students. */
export function rosterByKey(roster: readonly RosterEntry[]): ReadonlyMap<string | undefined, RosterEntry> {
  const keys = rosterKeysOf(roster);
  return new Map(roster.map((entry, i) => [keys[i], entry]));
}

const LABELS = memo<ReadonlyMap<string | undefined, string>>();

/** Each entry's name by its key, with an identifier if another entry has the same name. */
export function rosterLabels(roster: readonly RosterEntry[]): ReadonlyMap<string | undefined, string> {
  return LABELS([roster], () => {
    const called = grouped(roster, ({ name }) => [plainKey(name)]);
    const labelOf = (entry: RosterEntry): string =>
      called.get(plainKey(entry.name))?.length === 1 ? entry.name : withIdentifier(entry.name, entry);
    return new Map([...rosterByKey(roster)].map(([key, entry]) => [key, labelOf(entry)]));
  });
}

export function onlineStudents(students: DashboardView['students']): DashboardView['students'] {
  return students.filter(({ is }) => is === 'here');
}

/** Everyone who is expected, and how many of them have the class open. Without a roster, earlier students are expected. */
export function attendanceOf(view: Pick<DashboardView, 'roster' | 'students' | 'absent' | 'sittings'>): {
  here: number;
  all: number;
} {
  const { roster, students } = view;
  const others = roster.length === 0 ? allStudents(view) : students.filter(({ listed }) => !listed);
  return {
    here: onlineStudents(students).length,
    all: (view.sittings?.at(-1)?.expected ?? roster.length) + new Set(others.map(({ record }) => record)).size,
  };
}

export function allStudents({ students, absent }: Pick<DashboardView, 'students' | 'absent'>): DashboardView['absent'] {
  return [...students, ...absent];
}
