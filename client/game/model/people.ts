import type { SeatOrRed } from '#shared/engine/room/parts/members.ts';
import type { RoomView, WatcherView } from '#shared/wire/room-view.ts';

export interface RoomMember extends WatcherView {
  /** Null for somebody who watches. */
  readonly place: SeatOrRed | null;
}

/** The room's players and watchers, in the order of joining. Programs and a class's instructor are left out. */
export function roomMembersOf({ seats, red, watchers, host, class: ofClass }: RoomView): readonly RoomMember[] {
  return [
    ...seats.flatMap(({ seat: place, member, name, here, program, partners }) => [
      ...(member === null || program ? [] : [{ member, name, here, place }]),
      ...partners.map((partner) => ({ ...partner, place })),
    ]),
    ...(red === null ? [] : [{ ...red, place: 'red' as const }]),
    ...watchers
      .filter(({ member, here }) => here && (ofClass === null || member !== host))
      .map((watcher) => ({ ...watcher, place: null })),
  ].sort((a, b) => a.member.localeCompare(b.member, 'en', { numeric: true }));
}
