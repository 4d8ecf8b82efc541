/** Which night each of a class's rooms plays. */
import { expect, test } from 'vitest';
import { newRoomsFor } from '../../../support/class-decisions.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { CLASS_DEFAULTS, withEvent } from '../../../support/class-state.ts';
import { decideClass, decideClassInternal, NO_CLASS } from '#shared/class/whole/class.ts';

const IDLE = { fresh: [], playing: new Set(), now: 1 };
const STEPS = ['arrive', 'missions', 'discuss', 'missions'].map((kind) => ({ kind, minutes: null }));

function taught(state, command) {
  const fresh = Array.from(
    { length: newRoomsFor(PROTOCOLS, state, command, IDLE) },
    (_, i) => `M${state.sitting}R${i + 1}`,
  );
  return decideClass(PROTOCOLS, state, command, { ...IDLE, fresh }).events.reduce(withEvent, state);
}

const internal = (state, command) =>
  decideClassInternal(PROTOCOLS, state, command, 100).events.reduce(withEvent, state);
const stepped = (state, to) => taught(state, { type: 'go', from: state.agenda.at, to });

function opened(count, from = NO_CLASS) {
  let state = taught(from, { type: 'settle', settings: CLASS_DEFAULTS });
  state = taught(state, { type: 'set-steps', steps: STEPS });
  for (let i = 0; i < count; i += 1) state = internal(state, { type: 'arrive', token: `t${state.arrivalCount}` });
  return state;
}

let games = 0;
/** Seats the first room for this many more missions. */
function played(state, count) {
  const present = [...state.present.keys()];
  const [room] = state.rooms;
  return Array.from({ length: count }).reduce((now) => {
    const after = now.nights.has(room) ? `game ${(games += 1)}` : null;
    return internal(now, { type: 'next-mission', room, after, present });
  }, state);
}

const missionIn = (state) => state.nights.get(state.rooms[0]);

test('a second campaign step in the agenda continues with the next night, and a new meeting starts at night 1', () => {
  const second = played(stepped(stepped(played(stepped(opened(6), 1), 2), 2), 3), 1);
  expect(missionIn(second)).toMatchObject({ number: 3, campaign: true });
  const next = opened(2, taught(second, { type: 'next-meeting', from: 1 }));
  expect(missionIn(played(stepped(next, 1), 1))).toMatchObject({ number: 1, campaign: true });
});

test.each([
  ['the ladder of missions', {}],
  ['Paxos’s former campaign', { campaign: true }],
])('a meeting that was stored in %s goes on with the march, at night 1', (_, mode) => {
  const seated = taught(opened(6), { type: 'seat', all: false });
  const stored = [
    { type: 'stepped', step: 1, at: 1, ...mode },
    { type: 'mission-set', room: seated.rooms[0], number: 3, after: null, ...mode },
  ].reduce(withEvent, seated);
  const marching = played(stepped(stepped(stored, 2), 3), 1);
  expect(missionIn(marching)).toMatchObject({ number: 1, campaign: true, road: expect.any(String) });
});
