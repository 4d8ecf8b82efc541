import type { ClassCommand } from '#shared/class/whole/types.ts';
import type { SeatPlace } from '#shared/class/base/people.ts';
import { seatsIn } from '#shared/class/meetings/rooms/seating.ts';
import type { DashboardView, StudentOfClass } from '#shared/wire/class-view.ts';
import type { SeatView } from '#shared/wire/room-view.ts';
import { m } from '#messages';
import type { Cast } from '#client/ui/words/protocol-words.ts';
import { shownName } from '../../people/student-names.ts';

interface OptionGroup {
  readonly label: string;
  readonly options: readonly { readonly label: string; readonly value: ClassCommand }[];
}

export function waitingStudents({ students }: DashboardView): readonly StudentOfClass[] {
  return students.filter(({ place }) => place === null);
}

/** Rooms are numbered in the order they were opened. */
export function roomWords({ rooms }: DashboardView, room: string): string {
  return m.class_room_number({ number: rooms.indexOf(room) + 1 });
}

export function placeWords(cast: Cast, view: DashboardView, place: SeatPlace | null): string {
  if (place === null) return m.dashboard_waiting_room();
  return m.dashboard_place({ room: roomWords(view, place.room), as: seatPlaceWords(cast, place) });
}

export function seatPlaceWords(cast: Cast, { role, seat }: SeatPlace): string {
  const who = seat === null ? '' : cast.label(seat);
  switch (role) {
    case 'player':
      return who;
    case 'partner':
      return m.dashboard_second({ who });
    case 'watcher':
      return m.dashboard_watches();
    case 'red':
      return m.desk_red();
  }
}

/** Options by room: free seats, occupied seats (as a partner), and roles without a seat. */
export function movesFor(
  cast: Cast,
  view: DashboardView,
  { student, place: own }: StudentOfClass,
): readonly OptionGroup[] {
  return view.rooms.map((room) => {
    const inside = view.students.filter(({ place }) => place?.room === room);
    const holder = (seat: SeatPlace['seat'], role: SeatPlace['role']) =>
      inside.find(({ place }) => place?.seat === seat && place.role === role);
    const places = [
      ...seatsIn(cast.outline, view.settings.room, view.students, room).map((seat) => {
        const player = holder(seat, 'player');
        const who = cast.label(seat);
        if (player === undefined) return { seat, role: 'player', label: who } as const;
        return { seat, role: 'partner', label: m.dashboard_beside({ who, name: shownName(player) }) } as const;
      }),
      { seat: null, role: 'watcher', label: m.dashboard_watch() } as const,
      ...(!view.marching && holder(null, 'red') === undefined
        ? [{ seat: null, role: 'red', label: m.desk_red() } as const]
        : []),
    ];
    const options = places
      .filter(({ seat, role }) => own?.room !== room || own.seat !== seat || (seat === null && own.role !== role))
      .map(({ label, ...place }) => ({ label, value: { type: 'move', student, place: { room, ...place } } as const }));
    return { label: roomWords(view, room), options };
  });
}

/** The other students by room. Two who wait have nothing to swap. */
export function swapsFor(
  cast: Cast,
  view: DashboardView,
  { student, place: own }: StudentOfClass,
): readonly OptionGroup[] {
  return [...view.rooms, ...(own === null ? [] : [undefined])].map((room) => ({
    label: room === undefined ? m.dashboard_waiting_room() : roomWords(view, room),
    options: view.students
      .filter((other) => other.student !== student && other.place?.room === room)
      .map(({ place, ...other }) => ({
        label: place
          ? m.dashboard_swap_with({ name: shownName(other), place: seatPlaceWords(cast, place) })
          : shownName(other),
        value: { type: 'swap', students: [student, other.student] },
      })),
  }));
}

/** Says how long a student has been away; empty if present. `since`: seconds since `awayFor` was reported. */
export function presenceWords({ is, awayFor }: Pick<StudentOfClass, 'is' | 'awayFor'>, since: number): string {
  if (is === 'here') return '';
  const minutes = Math.floor((awayFor + since) / 60);
  if (is === 'gone') return m.dashboard_gone({ minutes });
  return minutes === 0 ? m.dashboard_away() : m.dashboard_away_for({ minutes });
}

/** Says who has a seat. Before a game `hasBegun`, an empty seat is meant for a bot. */
export function seatWords(
  cast: Cast,
  { seat, member, name: known, bot, program, here }: SeatView,
  hasBegun: boolean,
): string {
  const who = cast.label(seat);
  const name = known ?? m.room_nameless();
  if (member === null) return bot || !hasBegun ? m.board_seat_bot({ who }) : m.board_seat_empty({ who });
  if (bot) return m.board_seat_bot_for({ who, name });
  if (program && here) return m.board_seat_program({ who, name });
  return here ? m.board_seat_person({ who, name }) : m.board_seat_away({ who, name });
}
