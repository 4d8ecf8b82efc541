/** Seating where a room's game grows with its company. */
import { expect, test } from 'vitest';
import { placesIn, seatGroup, settingsIn } from '#shared/class/meetings/rooms/seating.ts';
import { AGENDAS } from '#shared/class/meetings/agenda/agenda.ts';
import { newRoomsFor } from '../../../support/class-decisions.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { CLASS_DEFAULTS, withEvent } from '../../../support/class-state.ts';
import { decideClass, decideClassInternal, NO_CLASS } from '#shared/class/whole/class.ts';
import { defaultSettings } from '#shared/engine/room/settings.ts';
import { twoPhaseCommit } from '#shared/protocols/two-phase-commit/index.ts';

const COMMIT = defaultSettings(twoPhaseCommit.outline);
const IDLE = { fresh: [], playing: new Set(), now: 1 };

function taught(state, command) {
  const fresh = Array.from(
    { length: newRoomsFor(PROTOCOLS, state, command, IDLE) },
    (_, i) => `R${state.rooms.length + i + 1}`,
  );
  return decideClass(PROTOCOLS, state, command, { ...IDLE, fresh }).events.reduce(withEvent, state);
}

const internal = (state, command) =>
  decideClassInternal(PROTOCOLS, state, command, 100).events.reduce(withEvent, state);
const arrived = (state, count) =>
  Array.from({ length: count }).reduce(
    (now) => internal(now, { type: 'arrive', token: `t${now.arrivalCount}` }),
    state,
  );
const opened = (count) =>
  arrived(taught(NO_CLASS, { type: 'set-steps', steps: AGENDAS[20], protocol: COMMIT.protocol }), count);
const seated = (count) => taught(opened(count), { type: 'seat', all: false });
const rolesIn = (state, room) =>
  [...placesIn(state, room).values()].map(({ seat, role }) => (role === 'player' ? seat : role));

test.each([
  [1, 'P1', 2],
  [3, 'P1 A1 A2', 2],
  [4, 'P1 A1 A2 A3', 3],
  [5, 'P1 A1 A2 A3 red', 3],
  [6, 'P1 A1 A2 A3 A4 red', 4],
])('in two-phase commit, %i students get the roles %s, with %i armies', (count, roles, armies) => {
  const state = seated(count);
  expect(state.rooms.map((room) => rolesIn(state, room).join(' '))).toEqual([roles]);
  expect(settingsIn(twoPhaseCommit.outline, COMMIT, state.present.values(), 'R1').armies).toBe(armies);
});

test('from 3 to 60 students, everybody has a role of their own in a room of three to six', () => {
  for (let count = 3; count <= 60; count += 1) {
    const state = seated(count);
    const sizes = state.rooms.map((room) => new Set(rolesIn(state, room)).size);
    expect(sizes.reduce((sum, size) => sum + size)).toBe(count);
    expect(sizes.filter((size) => size < 3 || size > 6)).toEqual([]);
  }
});

test.each([3, 4, 5, 6, 9])(
  'in a group of %i, everybody is the officer once before anybody is the officer twice',
  (size) => {
    let company = new Map(Array.from({ length: size }, (_, i) => [`s${i}`, null]));
    const officers = Array.from({ length: size }, () => {
      company = seatGroup(twoPhaseCommit.outline, 'R1', company, true);
      return [...company].find(([, { seat, role }]) => seat === 'P1' && role === 'player')[0];
    });
    expect(new Set(officers).size).toBe(size);
  },
);

test('a latecomer shares a seat until the next game, and a room that loses students gets fewer seats', () => {
  let state = arrived(taught(opened(4), { type: 'go', from: 0, to: 3 }), 1);
  expect(rolesIn(state, 'R1').at(-1)).toBe('partner');
  state = internal(state, { type: 'next-mission', room: 'R1', after: 'first', present: [] });
  expect(rolesIn(state, 'R1').toSorted()).toEqual(['A1', 'A2', 'A3', 'P1', 'red']);
  for (const student of ['s1', 's2']) state = taught(state, { type: 'remove', student });
  state = internal(state, { type: 'next-mission', room: 'R1', after: 'second', present: [] });
  expect(rolesIn(state, 'R1').toSorted()).toEqual(['A1', 'A2', 'P1']);
});

test('changing the protocol before a meeting begins closes its rooms, and is refused afterwards', () => {
  const back = { type: 'settle', settings: CLASS_DEFAULTS };
  const state = taught(seated(4), back);
  expect([state.rooms, state.settings.room.protocol, state.present.get('s1').place]).toEqual([[], undefined, null]);
  const begun = taught(opened(4), { type: 'go', from: 0, to: 1 });
  expect(decideClass(PROTOCOLS, begun, back, IDLE)).toEqual({ ok: false, code: 'meeting-begun' });
});

test('an agenda’s game steps keep the meeting’s protocol, even if they name a lesson of the other one', () => {
  for (const lesson of [null, 'crossing']) {
    const planned = taught(opened(4), {
      type: 'set-steps',
      steps: [AGENDAS[20][0], { kind: 'play', minutes: 5, lesson }],
    });
    const { room } = taught(planned, { type: 'go', from: 0, to: 1 }).settings;
    expect([room.protocol, room.lesson]).toEqual([COMMIT.protocol, undefined]);
  }
});
