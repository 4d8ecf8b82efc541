/** The dashboard calls a student by the name on their record, whatever they typed. So does the projector, where it can. */
import { grouped } from '#shared/class/base/collections.ts';
import { isIdentifierOf, isRespelling } from '#shared/class/people/roster/identify.ts';
import { nameKey, withoutNumber } from '#shared/engine/room/names.ts';
import type { ClassView, DashboardView } from '#shared/wire/class-view.ts';
import type { NightView, RoomView } from '#shared/wire/room-view.ts';
import { allStudents, rosterByKey, rosterLabels } from '../../ui/words/identities.ts';

/** Roster names by typed name, which is unique within a class. Includes only the names that differ. */
export type RosterNames = ReadonlyMap<string | null, string>;

/** `view` must be the model's own, which has the typed names. A name that was deleted stays deleted. */
export function rosterNames(view: ClassView | null): RosterNames {
  if (view?.role !== 'instructor') return new Map();
  const labels = rosterLabels(view.roster);
  return new Map(
    allStudents(view).flatMap(({ name, key, recordName }) => {
      const label = labels.get(key) ?? recordName ?? name;
      return name === null || label === null || label === name ? [] : [[name, label] as const];
    }),
  );
}

/**
 * The names for the projector, which the whole hall sees. It shows a record's name if the student typed the same words, or
 * once the instructor has merged them into it. It never says whose identifier was typed, and never adds one.
 */
export function projectedNames(view: ClassView | null): RosterNames {
  if (view?.role !== 'instructor') return new Map();
  const entries = rosterByKey(view.roster);
  const students = view.students.flatMap(({ name, record, key, recordName, merged }) => {
    if (name === null) return [];
    const entry = entries.get(key);
    const typed = withoutNumber(name);
    if (entry === undefined || typed === entry.name) return [{ name, record, shown: recordName ?? name }];
    if (isRespelling(typed, entry.name)) return [{ name, record, shown: entry.name + name.slice(typed.length) }];
    return [{ name, record, shown: merged && !isIdentifierOf(entry, typed) ? entry.name : name }];
  });
  // Namesakes must still be able to find their own seats.
  const alike = grouped(students, ({ shown }) => [nameKey(shown)]);
  const changed = students.filter(
    ({ name, record, shown }) => shown !== name && alike.get(nameKey(shown))?.every((one) => one.record === record),
  );
  return new Map(changed.map(({ name, shown }) => [name, shown]));
}

type Named = Pick<RoomView['you'], 'name'>;

function renamed<One extends Named>(one: One, names: RosterNames): One {
  const name = names.get(one.name);
  return name === undefined ? one : { ...one, name };
}

export function withRosterNames(view: DashboardView, names = rosterNames(view)): DashboardView {
  if (names.size === 0) return view;
  return {
    ...view,
    students: view.students.map((one) => renamed(one, names)),
    absent: view.absent.map((one) => renamed(one, names)),
  };
}

/** The room's view with roster names. If `names` is null, all names are removed, so players are shown by their seats. */
export function roomWithNames(room: RoomView, names: RosterNames | null): RoomView {
  if (names?.size === 0) return room;
  const named = <One extends Named>(one: One): One => (names === null ? { ...one, name: null } : renamed(one, names));
  const inNight = (night: NightView): NightView => ({ ...night, players: night.players.map(named) });
  const { campaign } = room;
  return {
    ...room,
    seats: room.seats.map((seat) => ({ ...named(seat), partners: seat.partners.map(named) })),
    red: room.red && named(room.red),
    watchers: room.watchers.map(named),
    campaign: campaign && { ...campaign, nights: campaign.nights.map(inNight) },
  };
}
