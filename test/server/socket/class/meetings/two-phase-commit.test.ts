/** One class holds a meeting on two-phase commit and then one on Paxos, with simulated students over the wire. */
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { openSimulatedClass } from '../../../../../tools/bench/support/simulated-class.ts';
import { actsCsv } from '#client/class/meetings/games/exports.ts';
import { questionSet } from '#shared/class/homework/task-presets.ts';
import { AGENDAS } from '#shared/class/meetings/agenda/agenda.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { readRecord } from '#shared/engine/judge/judge.ts';
import { conceptsOf } from '#shared/learning/questions/concepts.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';

const COMMIT = { protocol: 'two-phase-commit' };
/** Nine students make a room of five and a room of four. */
const HABITS = ['correct', 'correct', 'correct', 'correct', 'guesser', 'guesser', 'guesser', 'doubt', 'help-only'];

let live, desk, marks, games;

const marksOf = (habit) =>
  desk.students
    .filter(({ name }) => live.students.find((one) => one.name === name).habit === habit)
    .map(({ student }) => marks[student]);
const askedIn = (all) => [...new Set(Object.values(all).flatMap(({ byConcept }) => Object.keys(byConcept)))].toSorted();
const mean = (numbers) => numbers.reduce((sum, one) => sum + one, 0) / numbers.length;

beforeAll(async () => {
  live = await openSimulatedClass(HABITS, 'commit', 50);
  await live.teach({ type: 'set-steps', steps: AGENDAS[20], ...COMMIT });
  await live.followPlan();
  desk = await live.view();
  ({ marks } = await live.ask('marks', { scope: { meeting: 1 } }));
  games = [];
  for (const game of desk.played) {
    const { text, verdict, players } = await live.ask('session', { session: game.session });
    games.push({ game, text, verdict: verdict.verdict, players, record: readRecord(PROTOCOLS, text).record });
  }
});

afterAll(() => live.stop());

test('four students are the officer and three generals, and a fifth commands the red army', () => {
  const roles = (room) =>
    desk.students.flatMap(({ place }) => (place.room === room ? [place.seat ?? place.role] : [])).toSorted();
  expect(desk.rooms.map(roles)).toEqual([
    ['A1', 'A2', 'A3', 'P1', 'red'],
    ['A1', 'A2', 'A3', 'P1'],
  ]);
});

test('each game of a room has another officer', () => {
  for (const room of desk.rooms) {
    const officers = games
      .filter(({ game }) => game.room === room)
      .map(({ record }) => record.events.find(({ type, seat }) => type === 'seated' && seat === 'P1').player);
    expect(officers.length).toBeGreaterThan(1);
    expect(new Set(officers).size).toBe(officers.length);
  }
});

test('a room that keeps the rules commits on its first night, and is blocked during its second', async () => {
  const room = await openSimulatedClass(HABITS.slice(0, 4), 'blocked', 20);
  onTestFinished(room.stop);
  await room.teach({ type: 'set-steps', steps: AGENDAS[20], ...COMMIT });
  await room.pass(2);
  await room.teach({ type: 'go', from: 0, to: 3 });
  await room.pass(420);
  const { played } = await room.view();
  const [first, second] = await Promise.all(played.slice(0, 2).map(({ session }) => room.ask('session', { session })));
  expect(first.verdict.verdict.outcome).toBe('committed');
  const { record } = readRecord(PROTOCOLS, second.text);
  expect(record.header).toMatchObject({ mission: 2, level: 'exam' });
  expect([...protocolIn(PROTOCOLS, COMMIT).timeline(record)].map(({ outcome }) => outcome)).toContain('blocked');
});

test('the meeting asks about the concepts of two-phase commit, and no others', () => {
  expect(askedIn(marks)).toEqual(expect.arrayContaining(['unanimity', 'doubt', 'asking']));
  expect(conceptsOf(protocolIn(PROTOCOLS, COMMIT).outline)).toEqual(expect.arrayContaining(askedIn(marks)));
  expect(desk.warmUp).toMatchObject({ puzzle: 'majority-commit', solved: HABITS.length });
});

test('a guesser scores well below a correct student, although both take part', () => {
  expect(marksOf('correct').map(({ understanding }) => understanding)).toEqual([100, 100, 100, 100]);
  expect(mean(marksOf('guesser').map(({ understanding }) => understanding))).toBeLessThan(35);
  for (const { participation } of [...marksOf('correct'), ...marksOf('guesser')])
    expect(participation).toBeGreaterThan(70);
});

test('moves are marked too, including those that the referee stopped', async () => {
  const moves = [];
  for (const who of Object.keys(marks)) {
    const { evidence } = await live.ask('evidence', { scope: { meeting: 1 }, who });
    moves.push(...evidence.filter(({ source }) => source.kind === 'move'));
  }
  expect(new Set(moves.map(({ outcome }) => outcome))).toEqual(new Set(['right', 'wrong', 'helped']));
  expect(moves.some(({ source }) => source.stopped)).toBe(true);
});

test('the spreadsheet of moves has the notebook’s state instead of ballot numbers', () => {
  vi.stubGlobal('navigator', { language: 'en' });
  const csv = actsCsv(PROTOCOLS, games, null);
  vi.unstubAllGlobals();
  expect(csv).toContain(',letter,letter_id,answers,to,notebook_state,broken_roots,broken_consequences\r\n');
  expect(csv).toMatch(/,answered,yes,[^,]+,[^,]+,P1,prepared,/);
});

test('the protocol can’t change once the meeting has begun', async () => {
  await expect(live.teach({ type: 'set-steps', steps: AGENDAS[20], protocol: 'paxos' })).rejects.toThrow(
    'meeting-begun',
  );
});

test('two-phase commit questions can be homework, and the next meeting can be on Paxos alone', async () => {
  await live.teach({ type: 'assign', task: questionSet(['blocking']), title: null, until: null });
  await live.pass(300);
  await live.teach({ type: 'next-meeting', from: 1 });
  await live.teach({
    type: 'set-steps',
    steps: AGENDAS[20].map((step) => ({ ...step, minutes: 1 })),
    protocol: 'paxos',
  });
  await live.followPlan();

  const second = await live.ask('marks', { scope: { meeting: 2 } });
  expect(askedIn(second.marks).length).toBeGreaterThan(1);
  expect(conceptsOf(protocolIn(PROTOCOLS, {}).outline)).toEqual(expect.arrayContaining(askedIn(second.marks)));
  expect((await live.view()).warmUp.puzzle).toBe('accept-everything');
  expect(askedIn((await live.ask('marks', { scope: { assignment: 1 } })).marks)).toEqual(['blocking']);

  const { columns, rows } = (await live.ask('gradebook', {})).gradebook;
  expect(columns).toMatchObject([{ meeting: 1 }, { meeting: 2 }, { assignment: 1 }]);
  expect(rows.flatMap((row) => row.marks)).not.toContain(null);
});
