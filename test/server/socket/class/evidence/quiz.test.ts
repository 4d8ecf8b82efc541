import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { SHORTEST_ACTIVITY_MS } from '#shared/class/meetings/participation/counting.ts';
import { questionSet } from '#shared/class/homework/task-presets.ts';
import type { StudentCommand } from '#shared/class/meetings/types.ts';
import type { WorksheetCommand } from '#shared/class/homework/homework.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import type { Store } from '#shared/host/base/store.ts';
import { moveId } from '#shared/protocols/paxos/puzzles/moves.ts';
import { PUZZLES } from '#shared/protocols/paxos/puzzles/puzzles.ts';
import { instructorAt, LiveStudent, type LiveInstructor } from '../../../../support/live-class.ts';
import { startServer, type LiveServer } from '../../../../support/live-server.ts';
import { shortestWin } from '../../../../support/puzzles.ts';

const STEPS = (['arrive', 'warm-up', 'ticket', 'end'] as const).map((kind) => ({ kind, minutes: 3 }));
const puzzle = 'accept-everything';
const moves = shortestWin(PUZZLES[puzzle]).map(moveId);

let store: Store;
let server: LiveServer;
let instructor: LiveInstructor;
let code: string;
let today: number;
let ada: LiveStudent;
let bo: LiveStudent;

async function start(): Promise<void> {
  server = await startServer({ store, wallTime: () => today });
  instructor = instructorAt(server);
  ada = new LiveStudent(server.origin, 'ada');
  bo = new LiveStudent(server.origin, 'bo');
}

async function stop(): Promise<void> {
  for (const one of [instructor, ada, bo]) one.close();
  await server.close();
}

beforeEach(async () => {
  today = 1_000_000;
  store = memoryStore(() => today);
  await start();
  code = await instructor.openClass();
  await instructor.rule({ type: 'set-steps', steps: STEPS });
  await ada.attend(code, 'Ada');
  await bo.attend(code, 'Bo');
});
afterEach(stop);

/** Goes to this step, after `stay` milliseconds at the current one. By default, that is long enough for it to count. */
async function goTo(kind: (typeof STEPS)[number]['kind'], stay = SHORTEST_ACTIVITY_MS): Promise<void> {
  today += stay;
  await instructor.teach({
    type: 'go',
    from: instructor.desk.agenda.at,
    to: STEPS.findIndex((one) => one.kind === kind),
  });
  await instructor.until(() => STEPS[instructor.desk.agenda.at]?.kind === kind, kind);
  for (const student of [ada, bo]) await student.until(() => student.desk.activity.kind === kind, kind);
}

const study = (student: LiveStudent, command: StudentCommand) =>
  student.request('study', { id: student.newId(), command });

async function posed(student: LiveStudent) {
  await study(student, { type: 'pose' });
  await student.until(() => student.desk.quiz?.current?.answer === null, 'a question');
  const { id, question } = student.desk.quiz?.current ?? expect.fail('no question');
  return { id, question, options: question.options.map((option) => option.id) };
}

async function answerOne(student: LiveStudent): Promise<void> {
  const { id, options } = await posed(student);
  await study(student, { type: 'pick', question: id, option: options[0] ?? '' });
  await student.until(() => student.desk.quiz?.current?.answer === options[0], 'the mark');
}

async function asked(who: string): Promise<readonly string[]> {
  const reply = await instructor.request('evidence', { scope: { meeting: 1 }, who });
  return reply.ok ? reply.evidence.map(({ outcome }) => outcome) : expect.fail(reply.code);
}

describe('the exit ticket', () => {
  test('is not offered before its step', async () => {
    expect(ada.desk.quiz).toBeNull();
    expect(await study(ada, { type: 'pose' })).toMatchObject({ code: 'not-offered' });
  });

  test('reveals the answer key only after the student answers, and the first answer is final even after a restart', async () => {
    await goTo('ticket');
    const { id, question, options } = await posed(ada);
    expect(Object.keys(question)).toEqual(['concept', 'prompt', 'position', 'options']);
    // A meeting's `key` is its address, and the only field of that name that a dashboard may have.
    const { meetings, ...desk } = instructor.desk;
    const [{ key, ...meeting }, ...others] = meetings;
    expect(key).toBe(1);
    expect(JSON.stringify([ada.desk, desk, meeting, others])).not.toMatch(/"seed"|"key"|"explanation"/);
    expect((await posed(ada)).id).toBe(id);
    expect(await study(ada, { type: 'pick', question: id, option: 'none' })).toMatchObject({ code: 'not-offered' });
    const [first = '', second = ''] = options;
    expect(await study(bo, { type: 'pick', question: id, option: first })).toMatchObject({ code: 'not-offered' });
    await study(ada, { type: 'pick', question: id, option: first });

    const { token } = ada;
    await stop();
    await start();
    await ada.enterClass(code, token);
    expect(await study(ada, { type: 'pick', question: id, option: second })).toEqual({ ok: true });
    await ada.enterClass(code, token);
    expect(ada.desk.quiz).toMatchObject({ answered: 1, current: { answer: first, question } });
    expect(ada.desk.quiz?.current?.question).toHaveProperty('key');
  });

  test('counts only the questions that were shown, and lets an unanswered one be answered if the class goes back', async () => {
    await goTo('ticket');
    await answerOne(ada);
    await posed(ada);
    await posed(bo);
    await goTo('end');
    expect(instructor.desk.ticket).toMatchObject({ students: 2, finished: 0 });
    expect(await asked('s1')).toHaveLength(1);
    expect(await asked('s2')).toEqual(['unanswered']);
    expect([ada, bo].map(({ desk }) => desk.marks.participation)).toEqual([100, 0]);

    await goTo('ticket');
    for (let i = 0; i < 5; i += 1) await answerOne(bo);
    await study(bo, { type: 'pose' });
    await goTo('end');
    expect(await asked('s2')).toHaveLength(5);
    expect(await asked('s2')).not.toContain('unanswered');
  });

  test('counts for nobody if it was skipped', async () => {
    await goTo('ticket');
    await posed(ada);
    await goTo('end', 0);
    expect(await asked('s1')).toEqual([]);
  });
});

test('the server verifies each warm-up solution by replaying it, and shows one only when the instructor asks', async () => {
  await goTo('warm-up');
  expect(await instructor.teach({ type: 'show-solution', on: true })).toMatchObject({ code: 'not-solved' });
  for (const wrong of [moves.slice(0, -1), [...moves, 'x99'], []]) {
    expect(await study(bo, { type: 'solve', puzzle, moves: wrong })).toMatchObject({ code: 'not-solved' });
  }
  await study(ada, { type: 'solve', puzzle, moves });
  await instructor.until(() => instructor.desk.warmUp.solved === 1, 'the solution');
  expect(instructor.desk.warmUp.shown).toBeNull();
  await instructor.rule({ type: 'show-solution', on: true });
  expect(instructor.desk.warmUp.shown).toEqual({ name: 'Ada', moves });
  await goTo('end');
  expect([ada, bo].map(({ desk }) => desk.marks.activities)).toEqual([
    { done: 1, offered: 1 },
    { done: 0, offered: 1 },
  ]);
});

describe('homework', () => {
  async function open({ token }: LiveStudent) {
    expect(await bo.request('beginWorksheet', { code, assignment: 1, token })).toMatchObject({ ok: true });
    return (command?: WorksheetCommand) =>
      bo.request('worksheet', { code, assignment: 1, token, ...(command && { command }) });
  }

  test('a generated set differs by student, continues in another tab, and stops at its deadline', async () => {
    await instructor.rule({ type: 'assign', task: questionSet(['choosing']), title: null, until: today + 1 });
    await ada.until(() => ada.desk.homework.length === 1, 'the homework');
    const own = await open(ada);
    const other = await open(bo);
    const questions = async (work: typeof own) => {
      const seen = [];
      for (let i = 0; i < 4; i += 1) {
        const reply = await work({ type: 'pose' });
        const { id, question } = (reply.ok && reply.worksheet.quiz?.current) || expect.fail('no question');
        expect(question).not.toHaveProperty('key');
        expect(question.concept).toBe('choosing');
        await work({ type: 'pick', question: id, option: question.options[0]?.id ?? '' });
        seen.push(question);
      }
      return seen;
    };
    expect(await questions(own)).not.toEqual(await questions(other));
    expect(await (await open(ada))()).toMatchObject({ worksheet: { quiz: { answered: 4, size: 6 } } });
    expect(await bo.request('worksheet', { code, assignment: 1, token: newToken() })).toMatchObject({
      code: 'bad-token',
    });
    today += 1;
    expect(await own({ type: 'pose' })).toMatchObject({ code: 'assignment-closed' });
    expect(await instructor.request('results', { assignment: 1 })).toMatchObject({
      worksheets: [{ name: 'Ada', done: 4 }, { name: 'Bo' }],
    });
  });

  test('puzzles are graded by the share solved', async () => {
    const task = { kind: 'puzzles', puzzles: [puzzle, 'no-report'] } as const;
    await instructor.rule({ type: 'assign', task, title: null, until: null });
    const work = await open(ada);
    expect(await work({ type: 'solve', puzzle, moves: moves.slice(1) })).toMatchObject({ code: 'not-solved' });
    expect(await work({ type: 'solve', puzzle: 'one-reply', moves })).toMatchObject({ code: 'not-offered' });
    await work({ type: 'solve', puzzle, moves });
    expect(await work({ type: 'solve', puzzle, moves })).toMatchObject({ worksheet: { solved: [puzzle] } });
    expect(await instructor.request('marks', { scope: { assignment: 1 } })).toMatchObject({
      marks: { p1: { understanding: 50, participation: 50 } },
    });
    await work({ type: 'solve', puzzle: 'no-report', moves: shortestWin(PUZZLES['no-report']).map(moveId) });
    expect(await instructor.request('marks', { scope: { assignment: 1 } })).toMatchObject({
      marks: { p1: { understanding: 100, participation: 100 } },
    });
    const attempt = { code, assignment: 1, role: 'P1', token: ada.token } as const;
    expect(await bo.request('attempt', attempt)).toMatchObject({ code: 'unknown-assignment' });
  });
});
