/** What a room remembers from one night of the march to the next. */
import { beforeEach, expect, test } from 'vitest';
import { outline } from '#shared/protocols/paxos/march/outline.ts';
import { campaignSettings } from '#shared/engine/room/campaign.ts';
import { evolveRoom, NO_ROOM } from '#shared/engine/room/evolve.ts';
import { decideRoom } from '#shared/engine/room/decide.ts';
import { isNewRole, nightsSoFar } from '#shared/engine/room/finished-nights.ts';
import { seatOf } from '#shared/engine/room/parts/members.ts';

let room, games;

const add = (...events) => (room = events.reduce((state, event) => evolveRoom([{ outline }], state, event), room));
const join = (member) => add({ type: 'joined', member, token: member });
const isNew = (member) => isNewRole(outline, room, member, seatOf(room, member));

function send(command, by = 'm1') {
  const decision = decideRoom(outline, room, command, by, `s${games + 1}`);
  if (!decision.ok) return decision.code;
  if (command.type === 'start') games += 1;
  add(...decision.events);
}

beforeEach(() => {
  room = NO_ROOM;
  games = 0;
  add({ type: 'opened', code: 'ROOM', settings: campaignSettings(outline) });
  join('m1');
  send({ type: 'sit', seat: 'P1' });
});

test.each([1, 4])('in a march that begins at night %i, a player counts as new to each role only once', (first) => {
  send({ type: 'settle', settings: campaignSettings(outline, 3, first) });
  for (let played = 0; played < 40; played += 1) {
    send({ type: 'start' });
    expect(isNew('m1')).toBe(played < 2);
    add({ type: 'over' });
  }
});

test('a latecomer who has only watched an officer is new to the role', () => {
  send({ type: 'start' });
  join('m2');
  add({ type: 'paired', member: 'm2', seat: 'P1' });
  expect(isNew('m2')).toBe(false);
  add({ type: 'over' }, { type: 'sat', member: 'm2', seat: 'P2' });
  expect(isNew('m2')).toBe(true);
});

const AGAIN = { type: 'ready', on: true, again: true };
const track = () =>
  nightsSoFar(outline, room)
    .map(({ nightNumber, replaced }) => (replaced ? `(${nightNumber})` : nightNumber))
    .join(' ');

function night(taken, split = false) {
  send({ type: 'start' });
  const stars = { agreed: true, together: false, clean: !split };
  const score = { stars, length: 1000, progress: { taken, of: 12, road: 'FOX', ...(split && { split }) } };
  add({ type: 'over' }, { type: 'scored', session: room.session, score });
}

test('a night that is played again keeps its seats, and only its last result counts', () => {
  night(3, true);
  for (const taken of [2, 1]) {
    send(AGAIN);
    send({ type: 'settle', settings: { ...room.settings, clock: 'relaxed' } });
    night(taken, true);
    expect(seatOf(room, 'm1')).toBe('P1');
  }
  night(10);
  expect(track()).toBe('(1) (1) 1 2');
  expect(room.total).toEqual({ taken: 11, stars: 3, seconds: 2 });
});

test.each([2, 9])(
  'replaying the last night and taking %i forts replaces the best march that the first try had set',
  (taken) => {
    for (let i = 0; i < 5; i += 1) night(5, true);
    send(AGAIN);
    night(taken);
    expect(room.best).toEqual({ taken: 20 + taken, of: 60, length: 5000, road: 'FOX', session: 's6' });
    night(1);
    expect(track()).toBe('6');
  },
);

test('only the host can repeat a night, only after it broke agreement, and not in a class', () => {
  join('m2');
  night(4);
  expect(send(AGAIN)).toBe('no-record');
  night(1, true);
  expect(send(AGAIN, 'm2')).toBe('not-host');
  room = { ...room, class: 'CLASS' };
  expect(send(AGAIN)).toBe('no-record');
});

test('the march goes on if the host cancels repeating a night', () => {
  night(1, true);
  send(AGAIN);
  send({ type: 'ready', on: false });
  night(4);
  expect(track()).toBe('1 2');
});

test('a march that begins at night 4 has none of the nights before it, and sets no record', () => {
  night(4);
  send({ type: 'settle', settings: campaignSettings(outline, 3, 4) });
  night(9);
  night(9);
  expect([track(), room.best]).toEqual(['4 5', undefined]);
});
