/**
 * A class in which every kind of student meets every kind of homework, under every kind of deadline. `record-marks.ts`
 * runs it.
 */
import { attend, clientsOf, comeBack, PROMISE, SETTINGS, tokenOf, type Recording } from './recording.ts';
import {
  beforeOutages,
  DEVICE_STUDENTS,
  rosterEntryOf,
  SECOND_WEEKS_STUDENT,
  severalDevices,
  type MarkedClass,
} from './scenario-marks-devices.ts';
import { beginSheet, MASTERY_TASK } from './scenario-mastery.ts';
import { scaledMarks } from './scenario-material.ts';
import { RAFT_TASK, RICH_QUESTION } from './scenario-sections.ts';
import { finishScene, SCENE_LESSON } from './scenario-term.ts';

/** It isn't alphabetical. Ned never comes. */
export const ROSTER = ['Zoe', 'Mia', 'Abe', 'Ned', 'Kim', 'Eve'].map((name, i) => ({
  name,
  id: `10${i}`,
  email: `${name.toLowerCase()}@example.org`,
}));

export const DEADLINE = Date.UTC(2026, 0, 8);
const TERMS = [
  { open: true, until: null },
  { open: true, until: DEADLINE },
  { open: false, until: null },
];
const PUZZLES = ['no-report', 'one-reply'];

/** Plays a game as officer 1 and general 1, who breaks a rule. */
async function game(recording: Recording, code: string, seats: Record<string, string>, players: readonly string[]) {
  const { teacher } = clientsOf(recording, 'teacher');
  const [officer, general] = Object.values(clientsOf(recording, ...players));
  await teacher.teach('seat', { all: true });
  const desk = (await teacher.send('enterClass', { code, token: teacher.token })).class;
  const [room = ''] = desk.rooms;
  for (const { student } of desk.students) await teacher.teach('move', { student, place: null });
  for (const [student, seat] of Object.entries(seats))
    await teacher.teach('move', { student, place: { room, seat, role: 'player' } });
  await teacher.send('enter', { code: room, token: teacher.token, session: null, have: 0 });
  await teacher.arrange('fill');
  await teacher.arrange('start');
  for (const player of [officer, general]) await player?.enter(room);
  await officer?.act('prepare', { to: ['A1'], n: 1 });
  await teacher.wait();
  await general?.answer({ ...PROMISE, entry: {} });
  await teacher.act('end');
}

/**
 * Zoe tries a warm-up, which the instructor counts. During the night, she and Abe are idle and Mia is disconnected.
 * The ticket is closed too soon to count.
 */
async function preparedMeeting(recording: Recording, code: string): Promise<void> {
  const { teacher, Zoe, Mia, Abe } = clientsOf(recording, 'teacher', 'Zoe', 'Mia', 'Abe');
  const enter = async ({ send, token }: typeof Zoe) => (await send('enterClass', { code, token })).class;
  const [puzzle] = PUZZLES;
  const steps = ['arrive', 'warm-up', 'missions', 'ticket', 'end'].map((kind) => ({
    kind,
    minutes: null,
    ...(kind === 'warm-up' && { puzzle }),
  }));
  await teacher.teach('add-meeting', { id: 'week-3', topic: 'The march', protocol: 'paxos', steps });
  await teacher.teach('next-meeting', { from: 2 });
  for (const student of [Zoe, Mia, Abe]) await enter(student);
  await teacher.teach('go', { from: 0, to: 1 });
  await Zoe.study('try', { puzzle, moves: recording.solution(puzzle).slice(0, 2) });
  await teacher.teach('count-activity', { activity: (await enter(teacher)).counting?.activity, on: true });
  await teacher.teach('go', { from: 1, to: 2 });
  const [room = ''] = (await enter(teacher)).rooms;
  for (const student of [Zoe, Mia, Abe]) await student.enter(room);
  await Mia.send('hang up');
  await teacher.wait(120_000);
  for (const from of [2, 3]) await teacher.teach('go', { from, to: from + 1 });
  await teacher.wait(4000);
  for (const student of [Zoe, Abe]) await student.send('hang up');
}

/**
 * In a step of battles, Zoe moves, Mia and Abe leave her letters unanswered, and Abe is disconnected. Kim comes only for
 * the vote, which she and Mia miss and are excused from. The optional battles don't count, and Zoe and Mia finish the ticket.
 */
async function battlesMeeting(recording: Recording, code: string, meeting: number): Promise<void> {
  const { teacher, Zoe, Mia, Abe, Kim } = clientsOf(recording, 'teacher', 'Zoe', 'Mia', 'Abe', 'Kim');
  const enter = async ({ send, token }: typeof Zoe) => (await send('enterClass', { code, token })).class;
  const steps = [
    { kind: 'arrive' },
    { kind: 'battles' },
    { kind: 'vote', question: RICH_QUESTION },
    { kind: 'battles', optional: true },
    { kind: 'ticket', concepts: ['promising'] },
    { kind: 'end' },
  ].map((step) => ({ ...step, minutes: null }));
  await teacher.teach('add-meeting', { id: 'battles', topic: 'Battles', protocol: 'paxos', steps });
  await teacher.teach('next-meeting', { from: meeting - 1 });
  for (const student of [Zoe, Mia, Abe]) await enter(student);
  await teacher.teach('go', { from: 0, to: 1 });
  const [room = ''] = (await enter(teacher)).rooms;
  for (const student of [Zoe, Mia, Abe]) await student.enter(room);
  await Zoe.act('prepare', { to: ['A1', 'A2', 'A3'], n: 1 });
  await Abe.send('hang up');
  await teacher.wait(60_000);
  await attend(Kim, code, 'Kim');
  await enter(Kim);
  await teacher.teach('go', { from: 1, to: 2 });
  await Zoe.study('vote', { discussion: (await enter(teacher)).discussion?.number, option: 'b' });
  for (const from of [2, 3]) {
    await teacher.wait(60_000);
    await teacher.teach('go', { from, to: from + 1 });
  }
  for (const [option, student] of [Zoe, Mia].entries()) {
    for (let left = (await enter(student)).quiz?.size ?? 0; left > 0; left -= 1) {
      await student.study('pose');
      const current = (await enter(student)).quiz?.current;
      await student.study('pick', { question: current?.id, option: current?.question.options[option]?.id });
    }
  }
  await teacher.teach('go', { from: 4, to: 5 });
  for (const record of ['r2', 'r5'])
    await teacher.send('records', { command: { type: 'excuse', record, meeting, activity: 'vote 1', on: true } });
  for (const student of [Zoe, Mia, Kim]) await student.send('hang up');
}

/**
 * Under the second scheme, Kim comes after the vote, and Abe closes his page before the start. Of the ticket's questions, Zoe
 * answers all, Mia two and Kim none.
 */
async function secondSchemeMeeting(recording: Recording, code: string, meeting: number): Promise<void> {
  const { teacher, Zoe, Mia, Abe, Kim } = clientsOf(recording, 'teacher', 'Zoe', 'Mia', 'Abe', 'Kim');
  const enter = async ({ send, token }: typeof Zoe) => (await send('enterClass', { code, token })).class;
  const steps = [
    { kind: 'arrive' },
    { kind: 'battles', sets: true },
    { kind: 'vote', question: RICH_QUESTION },
    { kind: 'ticket', concepts: ['promising'] },
    { kind: 'end' },
  ].map((step) => ({ ...step, minutes: null }));
  await teacher.teach('add-meeting', { id: 'sets', topic: 'Sets', protocol: 'paxos', steps });
  await teacher.teach('next-meeting', { from: meeting - 1 });
  for (const student of [Zoe, Mia, Abe]) await enter(student);
  await Abe.send('hang up');
  await teacher.wait(60_000);
  await teacher.teach('go', { from: 0, to: 1, scheme: 2 });
  const [room = ''] = (await enter(teacher)).rooms;
  for (const student of [Zoe, Mia]) await student.enter(room);
  await Zoe.act('prepare', { to: ['A1', 'A2', 'A3'], n: 1 });
  await teacher.wait(60_000);
  await teacher.teach('go', { from: 1, to: 2 });
  await Zoe.study('vote', { discussion: (await enter(teacher)).discussion?.number, option: 'b' });
  await teacher.wait(60_000);
  await teacher.teach('go', { from: 2, to: 3 });
  await enter(Kim);
  await Kim.study('pose');
  for (const [student, count] of [[Zoe, (await enter(Zoe)).quiz?.size ?? 0] as const, [Mia, 2] as const]) {
    for (let left = count; left > 0; left -= 1) {
      await student.study('pose');
      const current = (await enter(student)).quiz?.current;
      await student.study('pick', { question: current?.id, option: current?.question.options[left % 2]?.id });
    }
  }
  await teacher.wait(60_000);
  await teacher.teach('go', { from: 3, to: 4 });
  for (const student of [Zoe, Mia, Kim]) await student.send('hang up');
}

/** The first meeting is a game. The second has only one student, who is removed after the fifth. */
async function meetings(recording: Recording, code: string): Promise<void> {
  const { teacher, Zoe, Mia, Abe, Yan, Rex } = clientsOf(recording, 'teacher', 'Zoe', 'Mia', 'Abe', 'Yan', 'Rex');
  for (const [name, student] of Object.entries({ Zoe, Mia, Abe, Yan })) await attend(student, code, name);
  const enter = async (student: typeof Zoe) => (await student.send('enterClass', { code, token: student.token })).class;
  const leave = (student: typeof Zoe) => student.send('hang up');
  for (const student of [Zoe, Mia]) await enter(student);
  await game(recording, code, { s1: 'P1', s2: 'A1', s3: 'A2' }, ['Zoe', 'Mia']);

  for (const student of [Zoe, Mia]) await leave(student);
  await teacher.teach('next-meeting', { from: 1 });
  await teacher.send('roster', { students: [rosterEntryOf(SECOND_WEEKS_STUDENT)], only: false, mode: 'add' });
  await attend(Rex, code, 'Rex');
  await enter(Rex);
  await game(recording, code, { s5: 'P1' }, ['Rex']);
  await preparedMeeting(recording, code);
  await battlesMeeting(recording, code, 4);
  await secondSchemeMeeting(recording, code, 5);
  await teacher.teach('remove', { student: 's5' });
}

/** The last meeting stops during its exit ticket. */
async function unfinishedMeeting(recording: Recording, code: string): Promise<void> {
  const { teacher, Zoe, Mia, Yan } = clientsOf(recording, 'teacher', 'Zoe', 'Mia', 'Yan');
  const enter = async ({ send, token }: typeof Zoe) => (await send('enterClass', { code, token })).class;
  await teacher.teach('next-meeting', { from: (await enter(teacher)).meeting });
  await teacher.teach('set-steps', { steps: ['arrive', 'ticket', 'end'].map((kind) => ({ kind, minutes: null })) });
  for (const student of [Zoe, Mia, Yan]) await enter(student);
  await teacher.teach('go', { from: 0, to: 1 });
  await teacher.teach('count-activity', { activity: 'ticket', on: true });
  for (const student of [Zoe, Zoe, Zoe, Zoe, Zoe, Mia, Mia]) {
    await student.study('pose');
    const current = (await enter(student)).quiz?.current;
    await student.study('pick', { question: current?.id, option: current?.question.options[1]?.id });
  }
}

type Effort = 'opens' | 'gives up' | 'begins' | 'finishes';

/** Eve comes to no meeting, and works on two devices. */
const EFFORTS: readonly (readonly [name: string, Effort])[] = [
  ['Zoe', 'finishes'],
  ['Mia', 'gives up'],
  ['Abe', 'begins'],
  ['Kim', 'opens'],
  ['Eve', 'begins'],
  ['laptop', 'begins'],
  ['Yan', 'begins'],
];

async function playLesson(recording: Recording, code: string, assignment: number, name: string, effort: Effort) {
  const who = `${name}-${assignment}`;
  const { [who]: player } = clientsOf(recording, who);
  const attempt = await player.send('attempt', { code, assignment, role: 'A1', token: tokenOf(name) });
  await player.enter(attempt.code, attempt.token);
  await player.wait(2000);
  if (effort === 'finishes' || effort === 'begins') await player.answer(PROMISE);
  await player.wait(1000);
  if (effort === 'finishes') await finishScene(player);
  else if (effort !== 'opens') await player.act('dawn', { within: 500 });
  await player.wait();
  await player.send('hang up');
}

async function doWorksheet(recording: Recording, code: string, assignment: number, name: string, effort: Effort) {
  const { home } = clientsOf(recording, 'home');
  const token = tokenOf(name);
  const work = async (command?: object) =>
    (await home.send('worksheet', { code, assignment, token, command })).worksheet;
  await home.send('beginWorksheet', { code, assignment, token });
  const isQuiz = (await work()).quiz !== null;
  if (isQuiz && effort === 'gives up') await work({ type: 'pose' });
  for (const puzzle of PUZZLES.slice(0, { opens: 0, 'gives up': 0, begins: 1, finishes: 2 }[effort])) {
    const current = isQuiz && (await work({ type: 'pose' })).quiz?.current;
    await work(
      current
        ? { type: 'pick', question: current.id, option: current.question.options[1]?.id }
        : { type: 'solve', puzzle, moves: recording.solution(puzzle) },
    );
  }
  await home.send('hang up');
}

/** Returns the number of assignments. Nobody touches the last one. */
async function homework(recording: Recording, code: string): Promise<number> {
  const { teacher, Eve, laptop } = clientsOf(recording, 'teacher', 'Eve', 'laptop');
  await attend(Eve, code, 'Eve', { fromHome: true });
  await comeBack(laptop, code, 'Eve');
  await teacher.teach('keep-lesson', { lesson: SCENE_LESSON });
  const tasks = [
    { kind: 'questions', concepts: ['choosing'], count: 2 },
    { kind: 'puzzles', puzzles: PUZZLES },
  ];
  const own = { lesson: SCENE_LESSON.id, own: true };
  const kinds = [own, ...tasks.map((task) => ({ task })), { task: { ...tasks[0], count: 3 }, scheme: 2 }];
  let assignment = 0;
  for (const kind of kinds) {
    for (const terms of TERMS) {
      assignment += 1;
      await teacher.teach('assign', { ...kind, title: null, until: terms.until });
      for (const [name, effort] of EFFORTS)
        await (kind === own ? playLesson : doWorksheet)(recording, code, assignment, name, effort);
      await teacher.teach('set-assignment', { assignment, ...terms });
    }
  }
  await teacher.teach('assign', { ...own, title: null, until: DEADLINE });
  return assignment + 1;
}

async function adjustments(recording: Recording, code: string, assignments: number): Promise<void> {
  const { teacher } = clientsOf(recording, 'teacher');
  const adjust = (record: string, column: string, adjustment: object) =>
    teacher.send('records', { command: { type: 'adjust', record, columns: [column], adjustment } });
  await adjust('r2', 'homework_3', { understanding: 70, note: 'Done on paper.' });
  await adjust('r3', 'homework_1', { participation: 90 });
  await adjust('r4', 'meeting_1', { excused: true });
  await adjust('r3', 'homework_5', { until: DEADLINE + 30 * 86_400_000 });
  await teacher.teach('count-column', { column: 'homework_6', on: false });
  const task = { kind: 'puzzles', puzzles: PUZZLES };
  await teacher.teach('assign', { task, title: null, until: DEADLINE, records: ['r1', 'r2'] });
  await doWorksheet(recording, code, assignments + 1, 'Zoe', 'begins');
}

/** A weighted column in which a missing mark counts as 0, a plain one and a scaled one. Zoe's mark in the first is overridden. */
async function uploads(recording: Recording): Promise<void> {
  const { teacher } = clientsOf(recording, 'teacher');
  const marks = Object.entries({ r1: 87.5, r2: 0, r3: 'excused', r6: 100 }).map(([record, mark]) => ({ record, mark }));
  for (const command of [
    { type: 'add', title: 'Lab', marks, outOf: 40 },
    { type: 'add', title: 'Essay', marks },
    { type: 'set', column: 'upload_1', changes: { weight: 2.5, missingIsZero: true } },
    { type: 'update', column: 'upload_2', marks: [{ record: 'r6', mark: null }] },
    ...scaledMarks('upload_3'),
  ])
    await teacher.send('uploads', { command });
  const cells = [{ column: 'upload_1', seen: {}, changes: { understanding: 92.5, note: 'Marked again.' } }];
  await teacher.send('records', { command: { type: 'edit', record: 'r1', cells } });
}

/**
 * Abe, Ned and Kim form a section, which has longer for Raft and for the instructor's questions.
 * Mia's work on Raft is deleted so that she can start again.
 */
async function sections(recording: Recording, code: string): Promise<void> {
  const { teacher, home } = clientsOf(recording, 'teacher', 'home');
  const first = (await teacher.send('enterClass', { code, token: teacher.token })).class.assignments.length + 1;
  await teacher.teach('add-section', { section: 'B' });
  await teacher.teach('move-to-section', { records: ['r3', 'r4', 'r5'], section: 'B' });
  for (const [i, task] of [RAFT_TASK, { kind: 'own', questions: [RICH_QUESTION], sealed: true }].entries()) {
    const assignment = first + i;
    await teacher.teach('assign', { task, title: null, until: DEADLINE });
    await teacher.teach('set-section-deadline', { assignment, section: 'B', until: DEADLINE + 30 * 86_400_000 });
    for (const name of ['Zoe', 'Mia', 'Abe']) {
      const token = tokenOf(name);
      const work = (command: object) => home.send('worksheet', { code, assignment, token, command });
      await home.send('beginWorksheet', { code, assignment, token });
      const current = (await work({ type: 'pose' })).worksheet.quiz?.current;
      await work({
        type: 'pick',
        question: current?.id,
        option: current?.question.options[name === 'Mia' ? 0 : 1]?.id,
      });
      if (task !== RAFT_TASK) continue;
      await work({ type: 'solve', puzzle: 'two-leaders', moves: recording.solution('two-leaders') });
      if (name === 'Zoe') await work({ type: 'design', item: 'raft-workshop', design: '' });
    }
  }
  await teacher.send('records', { command: { type: 'restart', record: 'r2', assignment: first } });
}

/**
 * Homework until it is mastered: Zoe masters both concepts, Mia one and Abe none. In a set of three questions, Zoe skips one and
 * returns to it, and Mia leaves the one that she skipped blank.
 */
async function masteryAndSkips(recording: Recording, code: string): Promise<void> {
  const { teacher } = clientsOf(recording, 'teacher');
  let assignment = (await teacher.send('enterClass', { code, token: teacher.token })).class.assignments.length;
  for (const terms of TERMS) {
    assignment += 1;
    await teacher.teach('assign', { task: MASTERY_TASK, title: null, until: terms.until, scheme: 2 });
    for (const [name, answers] of Object.entries({ Zoe: 'rrrr', Mia: 'rrrw', Abe: 'rw' })) {
      const sheet = await beginSheet(recording, code, assignment, name);
      await sheet.answer(answers);
    }
    await teacher.teach('set-assignment', { assignment, ...terms });
  }
  const task = { kind: 'questions', concepts: ['choosing'], count: 3 };
  await teacher.teach('assign', { task, title: null, until: DEADLINE, scheme: 2 });
  for (const name of ['Zoe', 'Mia']) {
    const sheet = await beginSheet(recording, code, assignment + 1, name);
    const skipped = await sheet.skip();
    await sheet.answer('rr');
    if (name === 'Zoe') await sheet.pick(skipped, 'r');
  }
}

/** Practice on two concepts. Zoe is given both and finishes, Mia is given one and stops halfway, and Kim never begins hers. */
async function practiceByConcept(recording: Recording, code: string): Promise<void> {
  const { teacher } = clientsOf(recording, 'teacher');
  const assignment = (await teacher.send('enterClass', { code, token: teacher.token })).class.assignments.length + 1;
  const task = { kind: 'questions', concepts: ['promising', 'choosing'], count: 4 };
  const practice = [
    { concept: 'promising', records: ['r1', 'r5'] },
    { concept: 'choosing', records: ['r1', 'r2'] },
  ];
  await teacher.teach('assign', { task, practice, title: null, until: DEADLINE, scheme: 2 });
  for (const [name, answers] of Object.entries({ Zoe: 'rrwr', Mia: 'r' })) {
    const sheet = await beginSheet(recording, code, assignment, name);
    await sheet.answer(answers);
  }
}

/** The first visit. `VISITS_AFTER_OUTAGES` follow it. */
export async function markedClass(recording: Recording): Promise<MarkedClass> {
  const { teacher } = clientsOf(recording, 'teacher');
  const { token } = teacher;
  const { code } = await teacher.send('openClass', { token, settings: { room: SETTINGS, leftovers: 'bots' } });
  await teacher.send('enterClass', { code, token });
  await teacher.send('roster', { students: [...ROSTER, ...DEVICE_STUDENTS.map(rosterEntryOf)], only: false });
  const marked = { code, devices: {} };
  await meetings(recording, code);
  const assignments = await homework(recording, code);
  await adjustments(recording, code, assignments);
  await uploads(recording);
  await severalDevices(recording, marked, DEADLINE);
  await unfinishedMeeting(recording, code);
  await sections(recording, code);
  await masteryAndSkips(recording, code);
  await practiceByConcept(recording, code);
  await beforeOutages(recording, marked);
  return marked;
}
