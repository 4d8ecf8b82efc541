/** Which night each of a class's rooms plays, and who commands the red army. */
import { describe, expect, test } from 'vitest';
import { placesIn } from '../../../shared/class/state/seating.ts';
import { quizAtStep } from '../../../shared/class/questions/quiz.ts';
import { decideAnyClassInternal, decideAnyClass, newRoomsFor } from '../../support/class-decisions.ts';
import { paxos } from '../../../shared/protocols/paxos/index.ts';
import { PROTOCOLS } from '../../../shared/protocols/registry.ts';
import { CLASS_DEFAULTS, withEvent } from '../../support/class-state.ts';
import { NO_CLASS } from '../../../shared/class/class.ts';

const IDLE = { fresh: [], playing: new Set(), truths: {}, moments: {}, now: 1 };
const STEPS = ['arrive', 'missions', 'look-back', 'missions', 'play'].map((kind) => ({ kind, minutes: null }));

function taught(state, command) {
  const fresh = Array.from(
    { length: newRoomsFor(PROTOCOLS, state, command, IDLE) },
    (_, i) => `M${state.meeting}R${i + 1}`,
  );
  return decideAnyClass(PROTOCOLS, state, command, { ...IDLE, fresh }).events.reduce(withEvent, state);
}

const internal = (state, command) =>
  decideAnyClassInternal(PROTOCOLS, state, command, 100).events.reduce(withEvent, state);
const stepped = (state, to, how = { campaign: true }) =>
  taught(state, { type: 'step', from: state.plan.at, to, ...how });

function opened(count, leftovers = 'bots', from = NO_CLASS) {
  let state = taught(from, { type: 'settle', settings: { ...CLASS_DEFAULTS, leftovers } });
  state = taught(state, { type: 'plan', steps: STEPS });
  for (let i = 0; i < count; i += 1) state = internal(state, { type: 'arrive', token: `t${state.arrived}` });
  return state;
}

let games = 0;
/** Seats the first room for this many more missions. */
function played(state, count, present = [...state.students.keys()]) {
  const [room] = state.rooms;
  return Array.from({ length: count }).reduce((now) => {
    const after = now.missions.has(room) ? `game ${(games += 1)}` : null;
    return internal(now, { type: 'next-mission', room, after, present });
  }, state);
}

const missionIn = (state) => state.missions.get(state.rooms[0]);
const places = (state) => placesIn(state, state.rooms[0]);
const withRole = (state, wanted) => [...places(state)].filter(([, { role }]) => role === wanted).map(([one]) => one);
const seats = (state) => withRole(state, 'player').map((student) => places(state).get(student).seat);

describe('choosing a student to command the red army on the campaign’s fifth night', () => {
  test.each([4, 5, 6])('picks a would-be officer in a room of %i, who gets a seat again on the next night', (count) => {
    const fourth = played(stepped(opened(count), 1), 4);
    expect(withRole(fourth, 'red')).toEqual([]);
    const fifth = played(fourth, 1);
    const [commander] = withRole(fifth, 'red');
    // Generals become officers.
    expect(places(fourth).get(commander).seat).toMatch(/^A/);
    expect(new Set(seats(fifth)).size).toBe(count - 1);
    expect(new Set(seats(played(fifth, 1))).size).toBe(count);
    expect(withRole(played(fifth, 5), 'red')).toHaveLength(1);
  });

  test.each(['pairs', 'watch'])('picks the seventh student, who has no seat (spare students: %s)', (leftovers) => {
    const fifth = played(stepped(opened(7, leftovers), 1), 5);
    const [commander] = withRole(fifth, 'red');
    expect(new Set(seats(fifth)).size).toBe(6);
    const sixth = played(fifth, 1);
    expect([places(sixth).get(commander).role, new Set(seats(sixth)).size]).toEqual(['player', 6]);
  });

  test('picks nobody in a room of three, and never a student who is away', () => {
    expect(withRole(played(stepped(opened(3), 1), 5), 'red')).toEqual([]);
    const fourth = played(stepped(opened(6), 1), 4);
    const [usual] = withRole(played(fourth, 1), 'red');
    const present = [...fourth.students.keys()].filter((student) => student !== usual);
    expect(present).toContain(withRole(played(fourth, 1, present), 'red')[0]);
  });

  test('leaves a commander whom the instructor has chosen in place', () => {
    const first = played(stepped(opened(6), 1), 1);
    const place = { room: first.rooms[0], seat: null, role: 'red' };
    const chosen = taught(first, { type: 'move', student: 's2', place });
    expect([4, 5].map((count) => withRole(played(chosen, count), 'red'))).toEqual([['s2'], ['s2']]);
  });

  test('gives the commander a seat again in a single game that follows', () => {
    const fifth = played(stepped(opened(6), 1), 5);
    expect(new Set(seats(stepped(fifth, 4, {}))).size).toBe(6);
  });
});

test('a second campaign step in the agenda continues with the next night, and a new meeting starts at night 1', () => {
  const second = played(stepped(stepped(played(stepped(opened(6), 1), 2), 2, {}), 3), 1);
  expect(missionIn(second)).toMatchObject({ number: 3, campaign: true });
  const next = opened(2, 'bots', taught(second, { type: 'next-meeting', from: 1 }));
  expect(missionIn(played(stepped(next, 1), 1))).toMatchObject({ number: 1, campaign: true });
});

test('a campaign step started by an older client plays standalone games; a current client then starts at night 1', () => {
  const ladder = played(stepped(opened(6), 1, {}), 5);
  expect(Object.keys(missionIn(ladder))).toEqual(['type', 'room', 'number', 'after']);
  expect([withRole(ladder, 'red'), quizAtStep(paxos.outline, ladder, 's1').purpose]).toEqual([[], 'prediction']);
  const campaign = played(stepped(stepped(ladder, 2, {}), 3), 1);
  expect(missionIn(campaign)).toMatchObject({ number: 1, campaign: true });
  expect(quizAtStep(paxos.outline, campaign, 's1')).toBeNull();
});
