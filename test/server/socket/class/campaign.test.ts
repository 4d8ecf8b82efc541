/** An older client's class plays Paxos's old campaign, with simulated students over the wire. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openSimulatedClass } from '../../../../bench/support/simulated-class.ts';
import { readRecord } from '../../../../shared/engine/judge/judge.ts';
import { PROTOCOLS } from '../../../../shared/protocols/registry.ts';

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
  await live.teach({ type: 'plan', steps: STEPS });
  await live.pass(2);
  await live.teach({ type: 'step', from: 0, to: 1, campaign: true });
  await passUntil(isOn(2));
  // Only older pages make hunches. Nothing is chosen as a night begins, so this one is wrong.
  expect(await send('arrange', { id: 'an-early-hunch', command: { type: 'hunch', yes: true } })).toEqual({ ok: true });
  await passUntil(() => room?.campaign?.nights[4]?.stars);
  nights = [];
  for (const night of room.campaign.nights) {
    const { record } = readRecord(PROTOCOLS, (await send('record', { session: night.session })).text);
    nights.push({ ...night, record, wait: waits[night.number] });
  }
  await passUntil(isOn(6));
  desk = await live.view();
});

afterAll(() => live.stop());

test('the room plays five nights, the first one guided, and then starts another campaign', () => {
  expect(nights.map(({ record }) => record.header.level)).toEqual(['guided', 'exam', 'exam', 'exam', 'exam']);
  expect(room.campaign).toMatchObject({ round: 2, night: 1, nights: [] });
  expect(desk.students.map(({ place }) => place.seat).toSorted()).toEqual(['A1', 'A2', 'A3', 'P1', 'P2', 'P3']);
});

test('a night starts as soon as all are ready', () => {
  for (const { wait } of nights.slice(0, 4)) expect(wait).toBeLessThan(30_000);
});

test('a student commands the red army on the last night only, and acts against the messengers', () => {
  const commanders = nights.map(({ players }) => players.filter(({ place }) => place === 'red').length);
  expect(commanders).toEqual([0, 0, 0, 0, 1]);
  expect(nights[4].record.events.some(({ byRed }) => byRed)).toBe(true);
});

test('moves are assessed on every night, and wrong in-game guesses do not lower a student’s marks', async () => {
  const hunches = nights.flatMap(({ players }) => players.map((player) => player.hunches));
  expect(hunches.some(({ right, of }) => right < of)).toBe(true);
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

test('game records cannot be fetched while the instructor has paused the games to ask a question', async () => {
  const { session } = nights[0];
  await live.teach({ type: 'freeze', rooms: desk.rooms });
  await live.pass(1);
  expect(await send('record', { session })).toMatchObject({ code: 'record-closed' });
  await live.teach({ type: 'thaw' });
  await live.pass(1);
  expect(await send('record', { session })).toMatchObject({ ok: true });
});

test('the discussion picks a guessing student’s mistake, and hides game records until its answer is shown', async () => {
  await live.teach({ type: 'step', from: 1, to: 2 });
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
  await live.teach({ type: 'step', from: 2, to: 3, campaign: true });
  await passUntil(isOn(7));
  expect(room.campaign).toMatchObject({ round: 2, night: 2, nights: [{ number: 1, open: true }] });
  await live.teach({ type: 'step', from: 3, to: 4 });
  await live.pass(1);
  expect([room.phase, room.record]).toEqual(['over', true]);
  const { marks } = await live.ask('marks', { scope: { meeting: 1 } });
  const missed = Object.values(marks).map(({ activities }) => activities.offered - activities.done);
  expect(missed.toSorted()).toEqual([0, 0, 0, 0, 0, 0]);
});
