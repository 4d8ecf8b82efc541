/** One room of a class goes from night to night, with simulated students over the wire. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openSimulatedClass } from '../../../../../tools/bench/support/simulated-class.ts';

const STEPS = ['arrive', 'missions', 'discuss', 'missions', 'ticket'].map((kind) => ({ kind, minutes: null }));
const HABITS = ['correct', 'correct', 'correct', 'correct', 'correct', 'guesser'];

let live, room, desk, nights;

const send = (name, request) => live.students[0].socket.emitWithAck(name, request);
const studentOf = (habit) =>
  desk.students.find(({ name }) => name === live.students.find((one) => one.habit === habit).name).student;

async function passUntil(holds) {
  for (let seconds = 0; !holds(); seconds += 1) {
    if (seconds > 3000) throw new Error('the class is stuck');
    await live.pass(1);
  }
}

const isOn = (mission) => () => room?.phase === 'playing' && room.game.header.mission === mission;

beforeAll(async () => {
  live = await openSimulatedClass(HABITS, 'campaign', 20);
  const waits = [];
  live.students[0].socket.on('room', (view) => {
    if (view.campaign?.sinceDawn) waits[view.mission.number] = view.campaign.sinceDawn;
    room = view;
  });
  await live.teach({ type: 'set-steps', steps: STEPS });
  await live.pass(2);
  await live.teach({ type: 'go', from: 0, to: 1 });
  await passUntil(() => room?.campaign?.nights[4]?.stars);
  nights = room.campaign.nights.map((night) => ({ ...night, wait: waits[night.number] }));
  await passUntil(isOn(6));
  desk = await live.view();
});

afterAll(() => live.stop());

test('the room plays five nights, and then starts another campaign', () => {
  expect(nights.map(({ number }) => number)).toEqual([1, 2, 3, 4, 5]);
  expect(room.campaign).toMatchObject({ round: 2, night: 1, nights: [] });
  expect(desk.students.map(({ place }) => place.seat).toSorted()).toEqual(['A1', 'A2', 'A3', 'P1', 'P2', 'P3']);
});

test('a night starts as soon as all are ready', () => {
  for (const { wait } of nights.slice(0, 4)) expect(wait).toBeLessThan(30_000);
});

test('moves are assessed on every night, and no questions are asked between them', async () => {
  const { marks } = await live.ask('marks', { scope: { meeting: 1 } });
  const guesser = studentOf('guesser');
  for (const [who, { weakest, participation }] of Object.entries(marks)) {
    if (who !== guesser) expect([who, weakest, participation]).toEqual([who, [], 100]);
  }
  const { evidence } = await live.ask('evidence', { scope: { meeting: 1 }, who: guesser });
  expect(new Set(evidence.map(({ source }) => source.kind))).toEqual(new Set(['move']));
  const later = evidence.filter(({ source }) => source.session !== nights[0].session);
  expect(later).toContainEqual(expect.objectContaining({ outcome: 'wrong' }));
  expect(await send('study', { id: 'a-question', command: { type: 'pose' } })).toMatchObject({ code: 'not-offered' });
});

test('the discussion picks a guessing student’s mistake, and hides game records until its answer is shown', async () => {
  await live.teach({ type: 'go', from: 1, to: 2 });
  await live.teach({ type: 'discuss', after: 0 });
  const { notes } = await live.ask('discussion', {});
  expect(notes.origin.students).toEqual([studentOf('guesser')]);
  const { session } = notes.origin;
  for (const stage of ['talk', 'second-vote', 'revealed']) {
    await live.pass(1);
    expect(room.record).toBe(false);
    expect(await send('record', { session })).toMatchObject({ code: 'record-closed' });
    await live.teach({ type: 'advance-discussion', discussion: 1, stage });
  }
  await live.pass(1);
  expect(room.record).toBe(true);
  expect(await send('record', { session })).toMatchObject({ ok: true });
});

test('the next step goes on with the campaign, and a night that is cut short costs no participation', async () => {
  await live.teach({ type: 'go', from: 2, to: 3 });
  await passUntil(isOn(7));
  expect(room.campaign).toMatchObject({ round: 2, night: 2, nights: [{ number: 1, open: true }] });
  await live.teach({ type: 'go', from: 3, to: 4 });
  await live.pass(1);
  expect([room.phase, room.record]).toEqual(['over', true]);
  const { marks } = await live.ask('marks', { scope: { meeting: 1 } });
  const missed = Object.values(marks).map(({ activities }) => activities.offered - activities.done);
  expect(missed.toSorted()).toEqual([0, 0, 0, 0, 0, 0]);
});
