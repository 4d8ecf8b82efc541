/** Who waits, who sits where and who is missing, in the current meeting. */
import type { RecordId } from '#shared/class/base/people.ts';
import type { RecordView } from '#shared/class/people/records/records.ts';
import { seatsIn } from '#shared/class/meetings/rooms/seating.ts';
import { hasSeats, type Outline } from '#shared/engine/game/outline.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { DashboardView, StudentOfClass } from '#shared/wire/class-view.ts';
import { grouped } from '#shared/class/base/collections.ts';
import { plainKey } from '#shared/engine/room/names.ts';
import { m } from '#messages';
import { withIdentifier } from '#client/ui/words/identities.ts';
import { needsHelp, type PersonInRoom } from './people.ts';
import { roomWords } from './seat-options.ts';
import { nameWords } from '../../people/student-names.ts';
import { byName } from '../../base/by-name.ts';
import { fitsSearch } from '../../people/search.ts';
import { isGuest } from '#shared/class/meetings/sittings.ts';

export interface SeatingEntry {
  /** A student's pseudonym, or the record of someone who is absent. */
  readonly id: string;
  readonly record: RecordId;
  /** With an identifier, if someone else has the same name. */
  readonly name: string;
  /** Missing for someone who hasn't come to this meeting. */
  readonly present?: Omit<StudentOfClass, keyof PersonInRoom> & PersonInRoom;
  /** Missing until the records have arrived. */
  readonly stored?: RecordView | undefined;
}

interface Group {
  readonly heading: string;
  readonly rows: readonly SeatingEntry[];
  readonly room?: { readonly code: string; readonly free: readonly Seat[] };
}

export const FILTERS = {
  all: () => true,
  help: ({ present }) => present !== undefined && needsHelp(present),
  away: ({ present }) => present?.is !== 'here',
} satisfies Record<string, (row: SeatingEntry) => boolean>;
export type SeatingFilter = keyof typeof FILTERS;

/** A row for each student who has come or is expected. `people` are in the order of `students`. */
export function seatingEntries(
  { students, sittings }: DashboardView,
  people: readonly PersonInRoom[],
  records: readonly RecordView[],
): readonly SeatingEntry[] {
  const byId = new Map(records.map((one) => [one.record, one]));
  const come = new Set(students.map(({ record }) => record));
  const called = grouped(records, (one) => [plainKey(nameWords(one))]);
  const rowOf = (id: string, { record, name }: Pick<RecordView, 'record' | 'name'>): SeatingEntry => {
    const stored = byId.get(record);
    const hasNamesake = (called.get(plainKey(stored?.name ?? ''))?.length ?? 0) > 1;
    return {
      id,
      record,
      stored,
      name: withIdentifier(
        nameWords(name === null ? { name } : (stored ?? { name })),
        hasNamesake ? stored : undefined,
      ),
    };
  };
  const sitting = sittings?.at(-1) ?? { section: null };
  const missing = records.filter(({ record, section = null }) => !come.has(record) && !isGuest(sitting, section));
  return [
    ...students.map((one, i) => ({
      ...rowOf(one.student, one),
      ...(people[i] && { present: { ...one, ...people[i] } }),
    })),
    ...missing.map((one) => rowOf(one.record, one)),
  ].sort(byName);
}

export function matchesSearch({ name, stored }: SeatingEntry, search: string): boolean {
  return stored === undefined ? plainKey(name).includes(plainKey(search)) : fitsSearch(stored, search);
}

/** Those who wait, then each room in the order of its seats, then those who are absent. */
export function groupsOf(outline: Outline, view: DashboardView, rows: readonly SeatingEntry[]): readonly Group[] {
  const at = grouped(rows, ({ present }) => [present === undefined ? 'absent' : (present.place?.room ?? 'waiting')]);
  const taken = new Set(view.students.map(({ place }) => `${place?.room} ${place?.seat}`));
  const rooms = view.rooms.map((code) => {
    const seats = seatsIn(outline, view.settings.room, view.students, code);
    const rank = ({ present }: SeatingEntry): number =>
      present?.seat ? 2 * seats.indexOf(present.seat) + Number(present.place?.role === 'partner') : 2 * seats.length;
    const room = { code, free: seats.filter((seat) => !taken.has(`${code} ${seat}`)) };
    return { heading: roomWords(view, code), room, rows: (at.get(code) ?? []).toSorted((a, b) => rank(a) - rank(b)) };
  });
  // Nobody is absent while the class is still arriving.
  const hasBegun = view.agenda.elapsed !== null && view.agenda.at > 0;
  return [
    { heading: hasSeats(outline) ? m.dashboard_waiting_room() : m.seating_joined(), rows: at.get('waiting') ?? [] },
    ...rooms,
    { heading: hasBegun ? m.seating_absent() : m.seating_expected(), rows: at.get('absent') ?? [] },
  ];
}
