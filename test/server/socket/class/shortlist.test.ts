/** Choosing a discussion on a real server, after a game that the instructor cut short. */
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { SHORTEST_ACTIVITY_MS } from '#shared/class/meetings/participation/counting.ts';
import type { DiscussionStage } from '#shared/class/meetings/discussion/discussion.ts';
import type { ClassEvent } from '#shared/class/whole/types.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import type { Store } from '#shared/host/base/store.ts';
import { classStream } from '#shared/host/base/stream-names.ts';
import { instructorAt, QUICK, studentsAt, type LiveInstructor, type LiveStudent } from '../../../support/live-class.ts';
import { startServer, type LiveServer } from '../../../support/live-server.ts';

let store: Store;
let server: LiveServer;
let instructor: LiveInstructor;
let students: readonly LiveStudent[];
let student: LiveStudent;

const go = (to: number) => instructor.rule({ type: 'go', from: instructor.desk.agenda.at, to });
const open = () => instructor.rule({ type: 'open-moment' });
const advance = (stage: DiscussionStage, skip?: true) =>
  instructor.rule({ type: 'advance-discussion', discussion: 1, stage, ...(skip && { skip }) });
const vote = (who: LiveStudent) => {
  const option = instructor.desk.discussion?.question.options[0]?.id ?? '';
  return who.request('study', { id: who.newId(), command: { type: 'vote', discussion: 1, option } });
};

async function shortlist() {
  const reply = await instructor.request('shortlist', {});
  if (!reply.ok) throw new Error(reply.code);
  return reply.moments;
}

async function marks() {
  const lines = (await store.read(classStream(instructor.code))).flatMap((stretch) => stretch.lines);
  return lines
    .map((line) => JSON.parse(line) as ClassEvent)
    .filter(({ type }) => type === 'participated' || type === 'observed');
}

/** A proposal without a single promise. */
const HASTY = { type: 'accept', to: ['A1', 'A2', 'A3'], n: 1, value: '06:00' } as const;

async function playUntilDiscussion(err = (officer: LiveStudent): Promise<unknown> => officer.do(HASTY)): Promise<void> {
  await go(1);
  await Promise.all(students.map((one) => one.enterRoom()));
  const officer = students.find(({ desk }) => desk.place?.seat === 'P1') ?? student;
  await officer.until(() => officer.room?.phase === 'playing', 'the game');
  await officer.do({ type: 'prepare', to: ['A1', 'A2', 'A3'], n: 1 });
  await err(officer);
  await instructor.until(() => instructor.desk.played.length === 1, 'the game in the class');
  await go(2);
}

beforeEach(async () => {
  store = memoryStore(Date.now);
  server = await startServer({ store });
  instructor = instructorAt(server);
  const code = await instructor.openClass({ ...QUICK, room: { ...QUICK.room, level: 'exam' } });
  students = await studentsAt(server, code, 6);
  student = students[0] as LiveStudent;
  const kinds = ['arrive', 'play', 'discuss', 'discuss', 'end'] as const;
  await instructor.rule({ type: 'set-steps', steps: kinds.map((kind) => ({ kind, minutes: null })) });
});

afterEach(async () => {
  await server.close();
});

test('the discussion step opens no question until open-moment opens the first suggested one with its replay', async () => {
  await playUntilDiscussion();
  const [first, ...rest] = await shortlist();
  expect(first).toMatchObject({ origin: { rule: 'O1', students: [expect.any(String)] }, game: { verdict: {} } });
  expect(rest).toHaveLength(2);
  expect(instructor.desk.discussion).toBeNull();
  expect(await student.request('shortlist', {})).toMatchObject({ code: 'not-instructor' });

  await Promise.all([1, 2].map(() => instructor.teach({ type: 'open-moment' })));
  await student.until(() => student.desk.discussion !== null, 'the film');
  expect(await instructor.request('discussion', {})).toMatchObject({ notes: { number: 1, question: first?.question } });
  expect(student.desk.discussion).toMatchObject({ stage: 'first-vote', watching: true });
  expect(JSON.stringify(student.desk.discussion)).not.toContain(first?.origin?.session);
  const cursor = { session: first?.origin?.session ?? '', seq: 1, at: 0, eyes: 'all' } as const;
  expect(await instructor.request('lead', { cursor })).toMatchObject({ code: 'answer-hidden' });
  expect(instructor.desk.discussion?.film).toMatchObject({ shot: 0, shots: expect.not.arrayContaining(['charge']) });

  await advance('revealed', true);
  expect(instructor.desk.discussion?.film).toMatchObject({ shot: null, shots: expect.arrayContaining(['charge']) });
});

test('a suggested moment can skip its replay, and its table of ballots is in no view until the answer is revealed', async () => {
  await playUntilDiscussion();
  await instructor.rule({ type: 'open-moment', ask: true });
  await student.until(() => student.desk.discussion !== null, 'the question');
  expect(student.desk.discussion).toMatchObject({ stage: 'first-vote', watching: false });
  expect(instructor.desk.discussion?.film).toMatchObject({ shot: null });
  const notes = await instructor.request('discussion', {});
  expect(JSON.stringify([student.desk, instructor.desk, notes])).not.toContain('cells');

  await advance('revealed', true);
  await student.until(() => student.desk.discussion?.stage === 'revealed', 'the answer');
  expect(student.desk.discussion?.outcome?.table).toMatchObject([{ n: 1, value: '06:00', broke: 'O1' }]);
});

test('a question keeps its place and its votes while another is discussed', async () => {
  await go(2);
  const list = await shortlist();
  expect(list.map(({ origin }) => origin)).toEqual([null, null, null]);
  await instructor.rule({ type: 'show-shortlist', after: 0, moment: list[2]?.id ?? null });
  await open();
  expect(instructor.desk.discussion).toMatchObject({ question: { options: list[2]?.question.options }, film: null });
  await vote(student);

  await instructor.rule({ type: 'show-shortlist', after: 1, moment: null });
  expect(await shortlist()).toEqual([
    list[0],
    list[1],
    { ...list[2], asked: { number: 1, stage: 'first-vote', voters: 1 } },
  ]);
  expect(
    await student.request('study', { id: student.newId(), command: { type: 'vote', discussion: 1, option: '' } }),
  ).toMatchObject({ code: 'vote-closed' });
  await open();
  expect(instructor.desk.discussion).toMatchObject({ number: 2, question: { concept: list[0]?.question.concept } });
  await instructor.rule({ type: 'show-shortlist', after: 2 });
  expect(instructor.desk.highlight).toBe(list[0]?.id);
  await instructor.rule({ type: 'show-shortlist', after: 0, moment: list[2]?.id ?? null });
  await open();
  expect(instructor.desk.discussion).toMatchObject({ number: 1, voted: { first: 1 } });

  await go(3);
  expect(instructor.desk).toMatchObject({ discussion: null, highlight: null });
  await go(2);
  expect(instructor.desk.discussion).toMatchObject({ number: 1, voted: { first: 1 } });
});

test('a vote is offered to everybody before seating, and a second reveal only adds participation', async () => {
  await go(2);
  await open();
  await vote(student);
  await instructor.teach({ type: 'count-activity', activity: 'vote 1', on: true });
  await advance('revealed', true);
  const once = await marks();
  expect(once).toMatchObject([
    { done: false, who: expect.arrayContaining(students.map(({ desk }) => desk.student)) },
    { done: true, who: [student.desk.student] },
    { type: 'observed', who: student.desk.student },
  ]);

  expect(instructor.desk.discussion?.previous).toBe('first-vote');
  await advance('first-vote');
  expect(instructor.desk.discussion).toMatchObject({ seen: true, outcome: null, voted: { first: 1 } });
  const late = students[1] as LiveStudent;
  await vote(late);
  for (const stage of ['talk', 'second-vote', 'talk', 'second-vote', 'revealed'] as const) await advance(stage);
  expect(instructor.desk.discussion?.previous).toBe('second-vote');
  expect((await marks()).slice(once.length)).toMatchObject([{ done: true, who: [late.desk.student] }]);
});

test('the time that a vote must stay open to count towards marks starts when its replay has ended', async () => {
  await playUntilDiscussion();
  await open();
  expect(instructor.desk.counting).toMatchObject({ counts: false, countsIn: null });
  const now = Date.now;
  const later = vi.spyOn(Date, 'now').mockImplementation(() => now() + SHORTEST_ACTIVITY_MS);
  onTestFinished(() => later.mockRestore());
  await instructor.rule({ type: 'show-shot', discussion: 1, shot: null });
  expect(instructor.desk.counting).toMatchObject({ counts: false, countsIn: expect.any(Number) });
});

test('deleting the game removes the discussion’s replay, and keeps the question', async () => {
  await playUntilDiscussion();
  await open();
  const session = instructor.desk.discussion?.film?.session ?? '';
  expect(await instructor.request('deleteSession', { session })).toMatchObject({ ok: true });
  await student.until(() => student.desk.discussion?.watching === false, 'the question');
  await instructor.until(() => instructor.desk.discussion?.film === null, 'the question');
  await instructor.rule({ type: 'show-shortlist', after: 1 });
  expect((await shortlist()).at(-1)).toMatchObject({ game: null, asked: { number: 1 } });
});

test('a move that the referee blocked gets a replay too, although it is not in the game record', async () => {
  await instructor.rule({ type: 'settle', settings: { ...QUICK, room: { ...QUICK.room, level: 'guided' } } });
  await playUntilDiscussion((officer) => officer.arrange({ type: 'stopped', command: HASTY }));
  expect((await shortlist())[0]).toMatchObject({ origin: { what: 'stopped', rule: 'O1', similar: false } });
  await open();
  await advance('revealed', true);
  expect(instructor.desk.discussion?.film?.shots[0]).toBe('move');
});
