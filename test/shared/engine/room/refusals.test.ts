import { expect, test } from 'vitest';
import { seatsOf } from '#shared/engine/game/seats.ts';
import type { RoomCommand, RoomRefusal } from '#shared/engine/room/commands.ts';
import { decideRoomInternal, decideRoom } from '#shared/engine/room/decide.ts';
import type { RoomEvent } from '#shared/engine/room/events.ts';
import { given, OPEN, OPENED, OVER, PLAYING, sat } from '../../../support/given-room.ts';
import { unionMembers } from '../../../support/union-members.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';

type Example = readonly [room: readonly RoomEvent[], by: string, command: RoomCommand];

const FULL: readonly RoomEvent[] = seatsOf(3).flatMap((seat, i): RoomEvent[] => [
  { type: 'joined', member: `m${10 + i}`, token: 'hash' },
  sat(`m${10 + i}`, seat),
]);

const EXAMPLES: Readonly<Record<Exclude<RoomRefusal, 'room-full'>, Example>> = {
  'not-host': [OPEN, 'm2', { type: 'start' }],
  'seat-taken': [[...OPEN, sat('m2', 'P1')], 'm3', { type: 'sit', seat: 'P1' }],
  'no-free-seat': [[...OPEN, ...FULL], 'm2', { type: 'sit', seat: 'any' }],
  'unknown-seat': [OPEN, 'm2', { type: 'sit', seat: 'A4' }],
  'game-on': [PLAYING, 'm1', { type: 'start' }],
  'seen-too-much': [PLAYING, 'm2', { type: 'sit', seat: 'A2' }],
  'no-record': [PLAYING, 'm1', { type: 'release' }],
  frozen: [[...PLAYING, { type: 'frozen', still: false }, { type: 'over' }], 'm1', { type: 'start' }],
  'seats-empty': [OPEN, 'm1', { type: 'start' }],
  'unknown-member': [OVER, 'm9', { type: 'stand' }],
  'class-seats': [[{ ...OPENED, class: 'CLASS1' }, ...OPEN.slice(1)], 'm2', { type: 'sit', seat: 'P1' }],
  'host-stays': [OPEN, 'm1', { type: 'leave' }],
  'host-here': [OPEN, 'm2', { type: 'take-over' }],
  'no-question': [PLAYING, 'm2', { type: 'reply', question: 0, answer: true }],
};

test('every refusal has an example', () => {
  const codes = unionMembers('shared/engine/room/commands.ts', 'RoomRefusal');
  expect([...Object.keys(EXAMPLES), 'room-full'].sort()).toEqual(codes);
});

test.each(Object.entries(EXAMPLES))(
  'a room command is refused with %s in the example for that code',
  (code, [room, by, command]) => {
    expect(decideRoom(paxos.outline, given(...room), command, by, 'next')).toEqual({ ok: false, code });
  },
);

test('nobody takes a class’s room over from the instructor', () => {
  const room = given({ ...OPENED, class: 'CLASS1' }, ...OPEN.slice(1));
  expect(decideRoom(paxos.outline, room, { type: 'take-over' }, 'm2', 'next', 0, true)).toMatchObject({ ok: false });
});

test('a join is refused with room-full at the member limit', () => {
  const join = { type: 'join', token: 'hash' } as const;
  expect(decideRoomInternal(given(...OPEN), join, 4)).toEqual({ ok: false, code: 'room-full' });
  expect(decideRoomInternal(given(...OPEN), join, 5)).toMatchObject({ ok: true });
});
