/** A class over a term: meetings, attendance, the gradebook and the passphrase. */
import { afterEach, beforeEach, expect, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { AGENDAS } from '#shared/class/meetings/agenda/agenda.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import type { Store } from '#shared/host/base/store.ts';
import { classStream } from '#shared/host/base/stream-names.ts';
import { eventually } from '../../../../support/eventually.ts';
import { instructorAt, LiveInstructor, LiveStudent, studentsAt } from '../../../../support/live-class.ts';
import { startServer, type LiveServer } from '../../../../support/live-server.ts';

const DAY = 86_400_000;

let day: number;
let store: Store;
let server: LiveServer;
let instructor: LiveInstructor;
let code: string;
let ann: LiveStudent;
let bob: LiveStudent;

const wallTime = () => Date.now() + day * DAY;

beforeEach(async () => {
  day = 0;
  store = memoryStore(wallTime);
  server = await startServer({ store, wallTime });
  instructor = instructorAt(server);
  code = await instructor.openClass();
  [ann, bob] = (await studentsAt(server, code, 2)) as [LiveStudent, LiveStudent];
});
afterEach(() => server.close());

/** Restarts the server on a later day. Only the instructor is back. */
async function comeBackOn(later: number): Promise<void> {
  await server.close();
  day = later;
  server = await startServer({ store, wallTime });
  const { token } = instructor;
  instructor = Object.assign(new LiveInstructor(server.origin, `instructor on day ${day}`), { code });
  await instructor.enterClass(token);
}

async function reopen({ token }: Pick<LiveStudent, 'token'>): Promise<LiveStudent> {
  const student = new LiveStudent(server.origin, 'returning');
  await student.enterClass(code, token);
  await instructor.until(() => present().includes(student.desk.student), 'the return');
  return student;
}

const present = () => instructor.desk.students.map(({ student }) => student);

async function nextMeeting(): Promise<void> {
  const from = instructor.desk.meeting;
  await instructor.teach({ type: 'next-meeting', from });
  await instructor.until(() => instructor.desk.meeting > from, 'the next meeting');
}

/** Starts a game, in which this student makes one move that the referee stops. The game is left running. */
async function playBadly(student: LiveStudent): Promise<void> {
  await instructor.rule({ type: 'seat', all: false });
  await student.enterRoom();
  await instructor.begin(student.code);
  await student.until(() => student.room?.phase === 'playing', 'the game');
  await student.arrange({ type: 'stopped', command: { type: 'order', value: '06:00' } });
}

async function participation() {
  const answer = await instructor.request('gradebook', {});
  if (!answer.ok) throw new Error(answer.code);
  return answer.gradebook.rows
    .map(({ name, marks }) => [name, ...marks.map((one) => one?.participation ?? null)])
    .sort();
}

test('each meeting has its own marks, an absent student gets none, and they outlive the games', async () => {
  await playBadly(ann);
  await nextMeeting();
  expect(instructor.desk).toMatchObject({ rooms: [], revisit: ['knowing'], agenda: { at: 0, elapsed: null } });

  await comeBackOn(7);
  const back = await reopen(bob);
  expect(back.desk).toMatchObject({ student: 's2', name: 'Student 2' });
  await playBadly(back);
  expect(instructor.desk).toMatchObject({ students: [{ student: 's2' }], absent: [{ name: 'Student 1' }] });
  await nextMeeting();
  const marks = [
    ['Student 1', 100, null],
    ['Student 2', 0, 100],
  ];
  expect(await participation()).toEqual(marks);

  await instructor.rule({ type: 'keep', days: 30 });
  await comeBackOn(60);
  await instructor.until(() => instructor.desk.played.every(({ gone }) => gone), 'the games to expire');
  expect(await participation()).toEqual(marks);
  expect(await instructor.request('evidence', { scope: { meeting: 1 }, who: 's1' })).toMatchObject({
    evidence: [{ source: { rule: 'X1' } }],
  });
});

test('students who still have the class open are absent from the next meeting until they enter it', async () => {
  await nextMeeting();
  await instructor.rule({ type: 'lock', on: true });
  await instructorAt(server).request('enterClass', { code, token: instructor.token });
  await bob.enterClass(code, bob.token);
  expect(bob.desk.absent).toBeUndefined();
  await instructor.until(() => present().length > 0, 'the return');
  expect(present()).toEqual(['s2']);
  await ann.until(() => ann.desk.absent === true, 'being told');
});

test.each([0, 1])(
  'an automatic reconnect by a student who last attended meeting %i does not mark them present at meeting 2',
  async (attended) => {
    await nextMeeting();
    expect(await ann.request('enterClass', { code, token: ann.token, attended })).toMatchObject({
      class: { absent: true },
    });
    await reopen(bob);
    expect(present()).toEqual(['s2']);
  },
);

test('a student who came before a restart is back in the same meeting after a reconnect', async () => {
  await nextMeeting();
  await reopen(ann);
  await comeBackOn(0);
  await instructor.until(() => present().length === 0, 'the roll call');
  await new LiveStudent(server.origin, 'ann').request('enterClass', { code, token: ann.token, attended: 2 });
  await instructor.until(() => present().includes('s1'), 'the return');
});

test('an absent student can leave the class without attending', async () => {
  await nextMeeting();
  expect(await ann.request('study', { id: ann.newId(), command: { type: 'leave', keep: true } })).toEqual({ ok: true });
  await instructor.until(() => instructor.desk.absent.length === 1, 'the departure');
});

test('the next agenda skips the briefing but keeps its length, and a double press starts one meeting', async () => {
  await instructor.rule({ type: 'set-steps', steps: AGENDAS[20] });
  await nextMeeting();
  await instructor.teach({ type: 'next-meeting', from: 1 });
  await instructor.rule({ type: 'lock', on: true });
  const { meeting, agenda } = instructor.desk;
  expect(meeting).toBe(2);
  expect(agenda.steps.map(({ kind }) => kind)).toEqual(
    AGENDAS[20].flatMap(({ kind }) => (kind === 'brief' ? [] : kind)),
  );
  expect(agenda.steps.reduce((sum, { minutes }) => sum + (minutes ?? 0), 0)).toBe(20);
});

test('an absent student who comes back in a new browser takes part in a locked class at once', async () => {
  await nextMeeting();
  await instructor.rule({ type: 'lock', on: true });
  await comeBackOn(7);
  const phone = new LiveStudent(server.origin, 'new phone');
  expect(await phone.attend(code, 'Student 1')).toMatchObject({ ok: true });
  await phone.until(() => phone.desk.absent === undefined, 'the admission');
  expect(phone.desk).toMatchObject({ student: 's1', name: 'Student 1' });
  expect(phone.desk).not.toHaveProperty('lockedOut');
});

test('removing an absent student deletes their name', async () => {
  await nextMeeting();
  await comeBackOn(7);
  await instructor.until(() => instructor.desk.absent.length === 2, 'the roll call');
  await instructor.rule({ type: 'remove', student: 's1' });
  expect([...(await store.names(classStream(code))).keys()]).toEqual(['s2']);
});

test('opening the dashboard counts as activity, which postpones the class’s expiry', async () => {
  await comeBackOn(100);
  const age = async () => wallTime() - ((await store.lastAt(classStream(code))) ?? 0);
  await eventually(async () => (await age()) < DAY, 'the visit');
  expect((await store.read(classStream(code))).at(-1)?.lines).toEqual(['{"type":"visited"}']);
});

test('the instructor can set and change the passphrase at any time', async () => {
  const set = (passphrase: string) => instructor.request('passphrase', { passphrase });
  const recover = (passphrase: string) => bob.request('recover', { code, passphrase, token: newToken() });
  expect(await ann.request('passphrase', { passphrase: 'a student’s words' })).toMatchObject({
    code: 'not-instructor',
  });
  expect(await set('short')).toMatchObject({ code: 'short-passphrase' });
  await set('the first words');
  await instructor.until(() => instructor.desk.recoverable, 'the passphrase');
  await set('the second words');
  expect(await recover('the first words')).toMatchObject({ code: 'wrong-passphrase' });
  expect(await recover('the second words')).toMatchObject({ ok: true });
});
