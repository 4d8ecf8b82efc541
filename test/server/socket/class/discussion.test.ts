/** A discussion on a real server, after a game in which an officer broke a rule. */
import { afterEach, beforeEach, expect, test } from 'vitest';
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
let officer: LiveStudent;
let other: LiveStudent;

const next = () => instructor.go(instructor.desk.agenda.at + 1);
const advance = (stage: DiscussionStage) => instructor.rule({ type: 'advance-discussion', discussion: 1, stage });
const vote = (student: LiveStudent, option: string, discussion = 1) =>
  student.request('study', { id: student.newId(), command: { type: 'vote', discussion, option } });

function seatedAt(seat: string): LiveStudent {
  const found = students.find(({ desk }) => desk.place?.seat === seat);
  if (found === undefined) throw new Error(`nobody at ${seat}`);
  return found;
}

async function evidence() {
  const lines = (await store.read(classStream(instructor.code))).flatMap((stretch) => stretch.lines);
  return lines
    .map((line) => JSON.parse(line) as ClassEvent)
    .flatMap((event) => (event.type === 'observed' ? event.evidence.map((one) => ({ who: event.who, ...one })) : []))
    .filter(({ source }) => source.kind === 'vote');
}

beforeEach(async () => {
  store = memoryStore(Date.now);
  server = await startServer({ store });
  instructor = instructorAt(server);
  students = await studentsAt(
    server,
    await instructor.openClass({ ...QUICK, room: { ...QUICK.room, level: 'exam' } }),
    6,
  );
  const kinds = ['arrive', 'play', 'discuss', 'end'] as const;
  await instructor.rule({ type: 'set-steps', steps: kinds.map((kind) => ({ kind, minutes: null })) });
  await next();
  await Promise.all(students.map((student) => student.enterRoom()));
  officer = seatedAt('P1');
  other = seatedAt('A2');
  await officer.until(() => officer.room?.phase === 'playing', 'the game');
  await officer.do({ type: 'prepare', to: ['A1', 'A2', 'A3'], n: 1 });
  await officer.do({ type: 'accept', to: ['A1', 'A2', 'A3'], n: 1, value: '06:00' });
  await instructor.until(() => instructor.desk.played.length === 1, 'the game in the class');
  await next();
  await instructor.rule({ type: 'discuss', after: 0 });
  await Promise.all(students.map((one) => one.until(() => one.desk.discussion !== null, 'the question')));
});

afterEach(async () => {
  await server.close();
});

test('starting a discussion ends the running game, and asks about a mistake that was made in it', async () => {
  await officer.until(() => officer.room?.phase === 'over', 'the end of the game');
  expect(await instructor.request('discussion', {})).toMatchObject({
    notes: { question: { key: 'count-2' }, origin: { what: 'broken', rule: 'O1', students: [officer.desk.student] } },
  });
  expect(other.desk.discussion).toMatchObject({ stage: 'first-vote', played: true, question: { prompt: { n: 1 } } });
});

test('no view gives the answer, the tallies or the game away before the instructor does', async () => {
  const session = instructor.desk.played[0]?.session ?? '';
  const cursor = { session, seq: 1, at: 0, eyes: 'all' } as const;
  for (const stage of ['talk', 'second-vote', 'revealed'] as const) {
    await vote(other, 'count-0');
    for (const { desk } of [instructor, ...students]) {
      expect(JSON.stringify(desk.discussion)).not.toMatch(new RegExp(`"key"|explanation|"O1"|"s\\d"|${session}`));
      expect(desk.discussion?.outcome).toBeNull();
    }
    expect(await other.request('discussion', {})).toMatchObject({ code: 'not-instructor' });
    expect(await instructor.request('lead', { cursor })).toMatchObject({ code: 'answer-hidden' });
    expect(await evidence()).toEqual([]);
    await advance(stage);
  }
  await other.until(() => other.desk.discussion?.stage === 'revealed', 'the answer');
  expect(other.desk.discussion?.outcome).toMatchObject({
    question: { key: 'count-2' },
    origin: { session, rule: 'O1' },
  });
  expect(JSON.stringify(other.desk.discussion)).not.toMatch(/"s\d"/);
  expect(await instructor.request('lead', { cursor })).toMatchObject({ ok: true });
});

test('both voting rounds are tallied, and the first is assessed, except for the student who made the discussed move', async () => {
  await vote(officer, 'count-2');
  await vote(other, 'count-3');
  await vote(other, 'count-0');
  await advance('talk');
  expect(await vote(other, 'count-2')).toMatchObject({ code: 'vote-closed' });
  await advance('second-vote');
  await vote(other, 'count-2');
  await advance('revealed');
  const { first, second } = instructor.desk.discussion?.outcome ?? {};
  expect([first, second]).toEqual([{ 'count-0': 1, 'count-2': 1 }, { 'count-2': 1 }]);
  expect(await evidence()).toMatchObject([
    { who: other.desk.student, concept: 'majorities', right: false, misconception: 'minority-is-enough' },
  ]);
});

test('a double press advances once, and a late vote does not count for the next question', async () => {
  expect(await vote(other, 'constructor')).toMatchObject({ code: 'no-such-option' });
  await instructor.teach({ type: 'advance-discussion', discussion: 1, stage: 'revealed' });
  expect(instructor.desk.discussion?.stage).toBe('first-vote');
  await Promise.all([1, 2].map(() => instructor.teach({ type: 'discuss', after: 1 })));
  expect(await instructor.request('discussion', {})).toMatchObject({ notes: { number: 2, votes: [] } });
  expect(await vote(other, 'count-2')).toMatchObject({ code: 'vote-closed' });
  await next();
  await instructor.until(() => instructor.desk.discussion === null, 'the end of the discussion');
  expect(await instructor.teach({ type: 'discuss', after: 0 })).toMatchObject({ code: 'no-discussion' });
});
