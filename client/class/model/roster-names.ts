/** The dashboard calls a student by the name on their record, whatever they typed. Games and the projector keep the typed one. */
import type { ClassView, DashboardView } from '../../../shared/wire/class-view.ts';
import type { NightView, RoomView } from '../../../shared/wire/room-view.ts';
import { allStudents, rosterLabels } from '../../ui/words/identities.ts';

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

type Named = Pick<RoomView['you'], 'name'>;

function renamed<One extends Named>(one: One, names: RosterNames): One {
  const name = names.get(one.name);
  return name === undefined ? one : { ...one, name };
}

export function withRosterNames(view: DashboardView): DashboardView {
  const names = rosterNames(view);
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
