/** Labels for the seats and roles in a class, and the options for moving one student. */
import type { SeatPlace } from '../../../shared/class/events.ts';
import type { DeskView, StudentOfClass } from '../../../shared/wire/class-view.ts';
import { m } from '../../i18n/generated/messages.js';
import { inRole, playerAt, type Target } from './seat-commands.ts';
import { seatsIn } from '../../../shared/class/seating.ts';
import { castOf } from '../../protocols.ts';

export interface SeatOption {
  readonly label: string;
  readonly target: Target;
}

export interface RoomOptions {
  readonly room: string;
  readonly label: string;
  readonly options: readonly SeatOption[];
}

export function nameWords({ name }: Pick<StudentOfClass, 'name'>): string {
  return name ?? m.room_nameless();
}

/** Rooms are numbered in the order they were opened. */
export function roomWords({ rooms }: DeskView, room: string): string {
  return m.desk_room({ number: rooms.indexOf(room) + 1 });
}

export function placeWords(view: DeskView, place: SeatPlace | null): string {
  if (place === null) return m.desk_waits();
  return m.desk_place({ room: roomWords(view, place.room), as: roleWords(view, place) });
}

function roleWords(view: DeskView, { role, seat }: SeatPlace): string {
  const who = seat === null ? '' : castOf(view.settings.room).label(seat);
  switch (role) {
    case 'player':
      return who;
    case 'partner':
      return m.desk_second({ who });
    case 'watcher':
      return m.desk_watches();
    case 'red':
      return m.desk_red();
  }
}

/** Options by room: free seats, occupied seats (as a partner), and roles without a seat. */
export function placesFor(view: DeskView, { student, place }: StudentOfClass): readonly RoomOptions[] {
  return view.rooms.map((room) => ({
    room,
    label: roomWords(view, room),
    options: [
      ...seatsIn(view.settings.room, view.students, room).flatMap((seat): SeatOption[] => {
        if (place?.room === room && place.seat === seat) return [];
        const player = playerAt(view, room, seat);
        const who = castOf(view.settings.room).label(seat);
        const label = player === undefined ? who : m.desk_beside({ who, name: nameWords(player) });
        return [{ label, target: { to: 'seat', room, seat } }];
      }),
      ...(inRole(view, room, 'watcher').some((one) => one.student === student)
        ? []
        : [{ label: m.desk_watch(), target: { to: 'watch', room } } as const]),
      ...(inRole(view, room, 'red').length > 0 ? [] : [{ label: m.desk_red(), target: { to: 'red', room } } as const]),
    ],
  }));
}

export function swapsFor(view: DeskView, { student, place }: StudentOfClass): readonly SeatOption[] {
  return view.students
    .filter((other) => other.student !== student && (other.place !== null || place !== null))
    .map((other) => ({
      label: m.desk_swap_with({ name: nameWords(other), place: placeWords(view, other.place) }),
      target: { to: 'swap', student: other.student },
    }));
}

/** Says how long a student has been away; empty if present. `since`: seconds since `awayFor` was reported. */
export function presenceWords({ is, awayFor }: StudentOfClass, since: number): string {
  if (is === 'here') return '';
  const minutes = Math.floor((awayFor + since) / 60);
  if (is === 'gone') return m.desk_gone({ minutes });
  return minutes === 0 ? m.desk_away() : m.desk_away_for({ minutes });
}
