/** How the march seats a class. */
import { beforeEach, expect, test } from 'vitest';
import { decideClass, decideClassInternal, NO_CLASS } from '#shared/class/whole/class.ts';
import { newRoomsFor } from '../../../support/class-decisions.ts';
import { outline as march } from '#shared/protocols/paxos/march/outline.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { campaignSettings } from '#shared/engine/room/campaign.ts';
import { CLASS_DEFAULTS, withEvent } from '../../../support/class-state.ts';

const IDLE = { fresh: [], playing: new Set(), now: 1 };
const steps = ['arrive', 'missions', 'discuss', 'missions'].map((kind) => ({ kind, minutes: null }));

let state;

function apply(decision) {
  if (decision.ok) state = decision.events.reduce(withEvent, state);
  return decision.code;
}
function teach(command) {
  const fresh = Array.from({ length: newRoomsFor(PROTOCOLS, state, command, IDLE) }, (_, i) => `R${i + 1}`);
  return apply(decideClass(PROTOCOLS, state, command, { ...IDLE, fresh }));
}
const internal = (command) => apply(decideClassInternal(PROTOCOLS, state, command, 100));
const go = (to) => teach({ type: 'go', from: state.plan.at, to });
const settle = (room) => teach({ type: 'settle', settings: { ...CLASS_DEFAULTS, room } });
function nextNight(room, after = null) {
  internal({ type: 'next-mission', room, after, present: [...state.students.keys()] });
  return state.missions.get(room);
}

beforeEach(() => {
  state = { ...NO_CLASS, link: 'secret' };
  settle(CLASS_DEFAULTS.room);
  teach({ type: 'set-steps', steps });
  for (let i = 0; i < 12; i += 1) internal({ type: 'arrive', token: `t${i}` });
});

test('replacing the instructor’s link does not change the march’s road code', () => {
  go(1);
  const { road } = nextNight('R1');
  internal({ type: 'relink', link: 'another' });
  go(3);
  expect(nextNight('R2').road).toBe(road);
});

test('a class set to two armies plays the march with three, and cannot go back to two during it', () => {
  const room = { ...CLASS_DEFAULTS.room, armies: 2 };
  settle(room);
  teach({ type: 'seat', all: true });
  go(1);
  nextNight('R1');
  expect(state.settings.room.armies).toBe(3);
  for (const { place } of state.students.values()) expect(march.seats(3)).toContain(place.seat);
  expect(settle(room)).toBe('not-offered');
});

test('the march has no red army commander: that student gets a seat, and nobody can be moved to the role', () => {
  const toRed = { type: 'move', student: 's1', place: { room: 'R1', seat: null, role: 'red' } };
  teach({ type: 'seat', all: true });
  expect(teach(toRed)).toBeUndefined();
  go(1);
  nextNight('R1');
  expect(state.students.get('s1').place.role).toBe('player');
  expect(teach(toRed)).toBe('no-such-seat');
});

test('the march cannot be chosen as a meeting’s protocol or as a class’s room settings', () => {
  expect(settle(campaignSettings(march))).toBe('not-offered');
  expect(teach({ type: 'set-steps', steps, protocol: 'march' })).toBe('not-offered');
});

test('a step with firstNight set starts every room at that night, with the same road code, and then moves on', () => {
  teach({ type: 'set-steps', steps: steps.with(3, { ...steps[3], firstNight: 4 }) });
  go(1);
  nextNight('R1');
  go(3);
  const { number, road } = nextNight('R1', 'a');
  expect([number, nextNight('R1', 'b').number, nextNight('R1', 'c').number]).toEqual([4, 5, 6]);
  expect(nextNight('R2')).toMatchObject({ number, road });
});
