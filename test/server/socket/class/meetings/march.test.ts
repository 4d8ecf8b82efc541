/** A class marches, with simulated students over the wire. */
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { openSimulatedClass } from '../../../../../tools/bench/support/simulated-class.ts';
import { actsCsv } from '#client/class/meetings/games/exports.ts';
import { activityIn } from '#shared/class/marks/games/activity-by-person.ts';
import { evidenceInMeeting } from '#shared/class/marks/games/game-evidence.ts';
import { marksOf } from '#shared/class/evidence/work-marks.ts';
import { readRecord } from '#shared/engine/judge/judge.ts';
import { march } from '#shared/protocols/paxos/march/index.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';

const STEPS = ['arrive', 'missions', 'discuss', 'missions'].map((kind, i) => ({
  kind,
  minutes: null,
  ...(i === 3 && { clock: 'relaxed' }),
}));
const HABITS = [...Array.from({ length: 9 }, () => 'correct'), 'guesser', 'guesser', 'idle'];
const scope = { meeting: 1 };

let live, room, desk, nights;
const frames = [];

const studentsWith = (habit) =>
  desk.students
    .filter(({ name }) => live.students.some((one) => one.name === name && one.habit === habit))
    .map(({ student }) => student);

async function passUntilNight(mission) {
  for (let seconds = 0; room?.phase !== 'playing' || room.game.header.mission !== mission; seconds += 1) {
    if (seconds > 3000) throw new Error('the class is stuck');
    await live.pass(1);
  }
}

async function open(session) {
  const { text, verdict, players } = await live.ask('session', { session });
  return { text, players, verdict: verdict?.verdict, record: readRecord(PROTOCOLS, text).record };
}

beforeAll(async () => {
  live = await openSimulatedClass(HABITS, 'march', 20);
  live.students[0].socket.on('room', (view) => (room = view));
  live.students[0].socket.onAny((_, frame) => frames.push(frame));
  await live.teach({ type: 'set-steps', steps: STEPS });
  await live.pass(2);
  await live.teach({ type: 'go', from: 0, to: 1 });
  await passUntilNight(2);
  await live.pass(40);
  await live.restart();
  await live.view();
  await passUntilNight(6);
  desk = await live.view();
  nights = [];
  for (const game of desk.played) nights.push({ game, ...(await open(game.session)) });
});

afterAll(() => live.stop());

const finished = () => nights.filter(({ verdict }) => verdict !== undefined);

test('both rooms get the same random scenario each night despite a restart, and a running night’s is kept secret', () => {
  const roadsIn = (code) => nights.filter(({ game }) => game.room === code).map(({ record }) => record.header.road);
  const [one, other] = desk.rooms.map((code) => roadsIn(code).slice(0, 5));
  expect(one).toEqual(other);
  expect(new Set(one).size).toBe(5);
  expect(JSON.stringify(frames)).not.toContain(roadsIn(room.code)[5]);
  expect(live.errors).toEqual([]);
});

test('a room’s total of forts taken counts only finished nights, and is kept after the fifth night', () => {
  const own = finished().filter(({ game }) => game.room === room.code);
  expect(room.campaign.total.taken).toBe(own.reduce((sum, { verdict }) => sum + verdict.taken, 0));
  expect(room.campaign.total.taken).toBeGreaterThan(0);
});

test('an idle student earns no marks from scripted, automatic or bot moves made in their seat', async () => {
  const { marks } = await live.ask('marks', { scope });
  expect(marks[studentsWith('idle')[0]]).toMatchObject({ participation: 0 });
  expect(marks[studentsWith('idle')[0]].byConcept).toEqual({});
  for (const who of studentsWith('correct')) expect(marks[who]).toMatchObject({ participation: 100, weakest: [] });
});

test('a player whose only move is an ambush counts as having taken part', () => {
  const { header } = nights[0].record;
  const events = [
    { seq: 1, at: 0, type: 'seated', seat: 'P1', player: 'm2', bot: false },
    { seq: 2, at: 30_000, type: 'ambushed', by: 'P1', fort: 2 },
  ];
  expect(activityIn(march, { header, events }, []).seats).toMatchObject([{ player: 'm2', acted: true }]);
});

test('a student’s assessed moves include blocked and completed mistakes, and link to the record of the fort (slot)', async () => {
  const wrong = [];
  for (const who of studentsWith('guesser')) {
    const { evidence } = await live.ask('evidence', { scope, who });
    wrong.push(...evidence.filter(({ outcome }) => outcome === 'wrong').map(({ source }) => source));
  }
  expect(new Set(wrong.map(({ stopped }) => stopped))).toEqual(new Set([true, false]));
  const { session, seq, seat, rule } = wrong.find(({ stopped }) => !stopped);
  expect((await open(session)).verdict.violations).toContainEqual(expect.objectContaining({ seq, by: seat, rule }));
});

test('moves in the march add nothing to the understanding mark, even in a meeting where every attempt counts', () => {
  const { record } = nights[0];
  const verdict = protocolIn(PROTOCOLS, record.header).judge(record);
  const evidence = [...evidenceInMeeting(PROTOCOLS, record, verdict, [], null).values()].flat();
  const { understanding, byConcept } = marksOf(PROTOCOLS, { evidence, activities: {} });
  expect(byConcept.promising.right).toBeGreaterThan(0);
  expect(understanding).toBe(0);
});

test('the CSV of moves has the fort (slot) as its last column, and credits scripted opening moves to no student', () => {
  vi.stubGlobal('navigator', { language: 'en' });
  const [head, ...rows] = actsCsv(PROTOCOLS, finished(), null)
    .trim()
    .split(/\r?\n/)
    .map((line) => line.split(','));
  expect(head.slice(-2)).toEqual(['broken_consequences', 'fort']);
  const cell = (row, name) => row[head.indexOf(name)];
  const vanguards = rows.filter((row) => cell(row, 'letter_id').startsWith('3.vanguard'));
  expect(new Set(vanguards.map((row) => ['student', 'bot', 'fort'].map((name) => cell(row, name)).join()))).toEqual(
    new Set([',yes,3']),
  );
});

test('going back pauses the night, and returning resumes it', async () => {
  const { session } = room.game;
  for (const [from, to] of [
    [1, 0],
    [0, 1],
  ]) {
    await live.teach({ type: 'go', from, to });
    await live.pass(2);
    expect(room.game).toMatchObject({ session, running: to === 1 });
  }
});

test('the moments suggested for discussion start with a guessing student’s mistake, and omit scripted opening moves', async () => {
  await live.teach({ type: 'go', from: 1, to: 2 });
  const { moments } = await live.ask('shortlist', {});
  expect(studentsWith('guesser')).toContain(moments[0].origin.students[0]);
  for (const { origin, game } of moments) {
    const { record, verdict } = await open(origin.session);
    expect(origin.seq).toBeGreaterThan(record.events.findIndex(({ type }) => type === 'seated'));
    expect(game.verdict).toEqual(verdict);
  }
});

test('a later missions step continues the march with its own clock setting', async () => {
  await live.teach({ type: 'go', from: 2, to: 3 });
  await passUntilNight(7);
  expect(room.game.header.march).toMatchObject({ night: 'road', clock: 'relaxed' });
  expect(live.errors).toEqual([]);
});

test('an agenda step can start the march at night 4, and shows a preview before that night’s clock runs', async () => {
  const withFirst = (firstNight) => ({ type: 'set-steps', steps: [...STEPS, STEPS[2], { ...STEPS[1], firstNight }] });
  for (const wrong of [0, 6, 1.5, '4']) await expect(live.teach(withFirst(wrong))).rejects.toThrow();
  await live.teach(withFirst(4));
  await live.teach({ type: 'go', from: 3, to: 4 });
  await live.teach({ type: 'go', from: 4, to: 5, preview: true });
  await live.pass(8);
  expect(room).toMatchObject({ phase: 'over', mission: { number: 4, finished: false, nextIn: expect.any(Number) } });
  await live.pass(4);
  expect(room).toMatchObject({ phase: 'playing', game: { header: { march: { night: 'raids' } } } });
  await passUntilNight(5);
  expect(room.campaign.nights.map(({ number }) => number)).toEqual([4]);
  expect(live.errors).toEqual([]);
});
