/** Chapters of the course and the instructor's own questions as homework. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { DesignChecks } from '#server/judge/design-checks.ts';
import { newToken } from '#server/system/random-ids.ts';
import { assignableItems, courseTask } from '#shared/class/homework/course-work.ts';
import { COURSE_ITEMS, trackWith } from '#shared/learning/course/course.ts';
import { shortestSolution } from '#shared/learning/puzzles/puzzles.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';
import { instructorAt, LiveStudent } from '../../../../support/live-class.ts';
import { startServer } from '../../../../support/live-server.ts';

const QUESTIONS = [
  { text: 'How many of five make a quorum?', options: ['Two', 'Three'], answer: 1, explanation: 'Majorities overlap.' },
  { text: 'Can a chosen value change?', options: ['Yes', 'No'], answer: 0 },
];
const scope = { assignment: 1 };
let server, instructor, student, sheet;

beforeEach(async () => {
  server = await startServer();
  instructor = instructorAt(server);
  sheet = { code: await instructor.openClass(), ...scope, token: newToken() };
  student = new LiveStudent(server.origin, 'Li');
  await student.attend(sheet.code, 'Li', sheet.token);
});
afterEach(async () => {
  student.close();
  instructor.close();
  await server.close();
});

const assigning = (task) => ({ type: 'assign', task, title: null, until: null });
const work = (command) => student.request('worksheet', { ...sheet, command });
const row = async () => (await instructor.request('gradebook', {})).gradebook.rows[0];

async function begin(task) {
  await instructor.rule(assigning(task));
  await student.request('beginWorksheet', sheet);
}

async function answer(index) {
  const { id, question } = (await work({ type: 'pose' })).worksheet.quiz.current;
  expect(question).not.toHaveProperty('key');
  return (await work({ type: 'pick', question: id, option: question.options[index].id })).worksheet.quiz;
}

test('the instructor’s own questions are marked and tallied, and re-marked when an answer key is corrected', async () => {
  await begin({ kind: 'own', questions: QUESTIONS, sealed: false });
  expect(await answer(1)).toMatchObject({ right: 1, current: { question: { key: 'b' } } });
  await answer(1);
  expect((await row()).marks).toEqual([{ participation: 100, understanding: 33 }]);
  expect(await instructor.request('marks', { scope })).toMatchObject({
    own: [{ tally: { b: 1 } }, { tally: { b: 1 } }],
  });
  await instructor.rule({ type: 'correct-key', ...scope, question: 1, key: 'b' });
  expect((await row()).marks).toEqual([{ participation: 100, understanding: 100 }]);
  expect(instructor.desk.ticket.fixed).toBe(false);
});

test('homework with sealed questions hides the answer keys and the mark from students until it closes', async () => {
  await begin({ kind: 'own', questions: QUESTIONS, sealed: true });
  const seen = [await answer(1), await answer(0), await student.request('assignment', { code: sheet.code, ...scope })];
  const term = async () => (await student.request('ownTerm', {})).gradebook;
  const evidence = async () => student.request('evidence', { scope, who: (await row()).record });
  expect(JSON.stringify([seen, student.desk.homework, await term()])).not.toMatch(/"key"|overlap|"right":\d/);
  expect(await term()).toMatchObject({ columns: [{ sealed: true }], rows: [{ marks: [null] }] });
  expect(await evidence()).toMatchObject({ code: 'not-offered' });
  expect(await row()).toMatchObject({ marks: [{ understanding: 100 }], pending: ['homework_1'] });

  await instructor.rule({ type: 'set-assignment', ...scope, open: false, until: null });
  expect((await row()).pending).toBeUndefined();
  expect((await term()).rows[0].marks[0].understanding).toBe(100);
  expect(JSON.stringify(await evidence())).toContain('Majorities overlap.');
});

test('the server checks a chapter’s puzzles, protocol designs and exam, and combines them in one gradebook column', async () => {
  await begin({ kind: 'course', items: ['same-number', 'workshop', 'never-raise'], concepts: ['choosing'] });
  const design = (item, text) => work({ type: 'design', item, design: text });
  for (const text of ['value=own', 'ask=3', 'nonsense'])
    expect(await design('workshop', text)).toMatchObject({ code: 'not-solved' });
  // Paxos itself is sound, but changes the locked line.
  expect(await design('never-raise', '')).toMatchObject({ code: 'not-solved' });
  expect(await design('one-acceptance', 'ask=3,quorum=1')).toMatchObject({ code: 'not-offered' });
  expect(await work({ type: 'solve', puzzle: 'same-number', moves: [] })).toMatchObject({ code: 'not-solved' });

  await design('workshop', '');
  await design('workshop', 'accept=exactly');
  await design('never-raise', 'accept=exactly,raise=no');
  await work({ type: 'solve', puzzle: 'same-number', moves: shortestSolution(ALL_PROTOCOLS, 'same-number') });
  expect(await row()).toMatchObject({ marks: [{ participation: 50, understanding: 75 }], pending: ['homework_1'] });
  const { right } = await answer(0);
  expect((await row()).marks).toEqual([{ participation: 100, understanding: 75 + 25 * right }]);
});

test('homework that includes the course exam is still assigned and marked as in release 0.7.0', async () => {
  const stored = {
    kind: 'course',
    items: ['memory-only', 'workshop'],
    concepts: [
      'majorities',
      'promising',
      'accepting',
      'reporting',
      'choosing',
      'chosen',
      'knowing',
      'unreliable',
      'progress',
    ],
  };
  expect(courseTask(ALL_PROTOCOLS, ['memory-only', 'exam', 'workshop'])).toEqual(stored);
  await begin(stored);
  await work({ type: 'solve', puzzle: 'memory-only', moves: shortestSolution(ALL_PROTOCOLS, 'memory-only') });
  await work({ type: 'design', item: 'workshop', design: '' });
  let quiz;
  for (let asked = 0; asked < 9; asked += 1) quiz = await answer(0);
  // A wrong answer costs a third, and the exam weighs as one of the three tasks.
  const exam = Math.max(0, quiz.right - (9 - quiz.right) / 3) / 9;
  const [{ participation, understanding }] = (await row()).marks;
  expect(participation).toBe(100);
  expect(Math.abs(understanding - (100 * (2 + exam)) / 3)).toBeLessThan(1);
});

test('the puzzles of Raft’s chapters are judged and marked', async () => {
  const task = courseTask(
    ALL_PROTOCOLS,
    trackWith('raft').items.flatMap(({ id, core, kind }) => (core && kind !== 'workshop' ? [id] : [])),
  );
  expect(task.items).toHaveLength(8);
  await begin(task);
  expect(await work({ type: 'solve', puzzle: 'figure-8', moves: ['vAB3'] })).toMatchObject({ code: 'not-solved' });
  for (const puzzle of task.items)
    await work({ type: 'solve', puzzle, moves: shortestSolution(ALL_PROTOCOLS, puzzle) });
  expect((await row()).marks).toEqual([{ participation: 100, understanding: 100 }]);
});

test('the server judges a design of Raft', async () => {
  await begin({ kind: 'course', items: ['raft-workshop'], concepts: [] });
  const handIn = (design) => work({ type: 'design', item: 'raft-workshop', design });
  for (const text of ['commit=any', 'need=3,quorum=1', 'ask=2'])
    expect(await handIn(text)).toMatchObject({ code: 'not-solved' });
  await handIn('votes=newer,store=lose-vote');
  expect((await row()).marks).toEqual([{ participation: 100, understanding: 100 }]);
});

test('everything that the server can judge can be assigned, and nothing else', async () => {
  const all = assignableItems(ALL_PROTOCOLS);
  const rest = COURSE_ITEMS.filter(({ id }) => !all.includes(id));
  expect(rest.filter(({ kind }) => kind !== 'page').map(({ id }) => id)).toEqual(['paxos', 'sandbox']);
  await instructor.rule(assigning(courseTask(ALL_PROTOCOLS, all)));
  for (const task of [
    ...[[], ['paxos'], ['replicas'], ['workshop', 'workshop']].map((items) => ({
      kind: 'course',
      items,
      concepts: [],
    })),
    ...[[], [{ ...QUESTIONS[0], answer: 2 }], Array(16).fill(QUESTIONS[0])].map((questions) => ({
      kind: 'own',
      questions,
      sealed: true,
    })),
  ])
    expect(await instructor.teach(assigning(task))).toMatchObject({
      code: 'bad-request',
      params: { at: expect.stringContaining('command') },
    });
});

test('protocol design checks are cached, limited to one at a time per person, and retried after a crash', async () => {
  const judge = vi.fn().mockRejectedValueOnce(new Error('crash')).mockResolvedValue(true);
  const checks = new DesignChecks(judge);
  const check = (who, design) => checks.check(who, { type: 'design', item: 'workshop', design });
  await expect(check('p1', '')).rejects.toThrow('crash');
  expect(await Promise.all([check('p1', ''), check('p2', ''), check('p1', 'ask=1')])).toMatchObject([
    { passes: true },
    { passes: true },
    { code: 'too-fast' },
  ]);
  expect(judge).toHaveBeenCalledTimes(2);
});
