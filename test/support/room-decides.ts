/** When somebody in a room commands something, then … */
import { expect } from 'vitest';
import type { RoomCommand, RoomRefusal } from '#shared/engine/room/commands.ts';
import type { RoomEvent } from '#shared/engine/room/events.ts';
import type { RoomState } from '#shared/engine/room/state.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { decideRoom } from '#shared/engine/room/decide.ts';

const decide = (room, command, by) => decideRoom(paxos.outline, room, command, by, 'next');

export function refused(room: RoomState, by: string, command: RoomCommand, code: RoomRefusal): void {
  expect(decide(room, command, by)).toEqual({ ok: false, code });
}

export function done(room: RoomState, by: string, command: RoomCommand, ...events: RoomEvent[]): void {
  expect(decide(room, command, by)).toEqual({ ok: true, events });
}
