/**
 * npx tsx test/compat/record-cases.ts 50e81d61, and then the same with 6bffcfcf
 *
 * Records single cases that the scenario misses. It only writes the files that are missing from cases/.
 */
import * as fs from 'node:fs';
import path from 'node:path';
import type { DashboardView } from '../../shared/wire/class-view.ts';
import { FIRST_VISIT, RETURN_VISIT } from './driver.ts';
import { answerIn } from './exports.ts';
import { assign, doHomework, type Homework } from './homework.ts';
import { clientsOf, PROMISE, SETTINGS, type Recording } from './recording.ts';
import { loadRelease, output, record, scratch, type ReleaseCode } from './release.ts';
import { effects } from './scenario-effects.ts';
import { CUSTOM_LESSON } from './scenario.ts';
import { CASES_FOLDER, type Step } from './transcript.ts';

const AGENTS = [
  'Mozilla/5.0 (compatible; MyBot/1.0)',
  'Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/120.0.0.0 Safari/537.36',
];

const realNow = Date.now;

const entry = (name: string, id: string | null, email: string | null = null) => ({ name, id, email });

async function classWith(recording: Recording, students: readonly object[], only: boolean) {
  const name = only ? 'strict' : 'teacher';
  const { [name]: teacher } = clientsOf(recording, name);
  const { token } = teacher;
  const { code } = await teacher.send('openClass', { token, settings: { room: SETTINGS, leftovers: 'bots' } });
  await teacher.send('enterClass', { code, token });
  await teacher.send('roster', { students, only });
  await teacher.teach('keep-lesson', { lesson: CUSTOM_LESSON });
  await teacher.teach('assign', { lesson: CUSTOM_LESSON.id, own: true, title: null, until: null });
  return { teacher, code };
}

/** One of two namesakes attends and attempts, in an open class and in one for the roster only. */
async function namesakes(recording: Recording): Promise<void> {
  for (const only of [false, true]) {
    const { teacher, code } = await classWith(recording, [entry('Li Wei', '1'), entry('Li Wei', '2')], only);
    const [student, first, second] = Object.values(clientsOf(recording, `li-${only}`, `try-${only}`, `again-${only}`));
    await student?.send('attend', { code, name: 'Li Wei', token: student.token });
    await student?.send('enterClass', { code, token: student.token });
    for (const player of [first, second])
      await player?.send('attempt', { code, assignment: 1, name: 'Li Wei', role: 'A1', token: player.token });
    await teacher.send('results', { assignment: 1 });
  }
}

async function sharedIdentifiers(recording: Recording): Promise<void> {
  const twins = [entry('Cy', null, 'family@example.org'), entry('Di', null, 'family@example.org')];
  const { teacher, code } = await classWith(recording, [entry('Ann', '7'), entry('Bob', '7'), ...twins], true);
  for (const [name, student] of Object.entries(clientsOf(recording, 'Ann', 'Bob', 'Cy', 'Di')))
    await student.send('attend', { code, name, token: student.token });
  await teacher.send('enterClass', { code, token: teacher.token });
}

async function userAgents({ perform }: Recording): Promise<void> {
  for (const [i, agent] of AGENTS.entries())
    await perform({ who: `program-${i}`, agent, request: 'open', payload: { name: 'Bot', settings: SETTINGS } });
}

/** Two pairs of names differ only in the apostrophe. The first of one pair and the second of the other earn grades. */
async function apostrophes(recording: Recording): Promise<void> {
  const roster = ["Sean O'Brien", 'Sean O’Brien', "Ana D'Arcy", 'Ana D’Arcy'].map((name, i) => entry(name, `10${i}`));
  const { teacher, code } = await classWith(recording, roster, false);
  const { sean, ana, seanAtHome, anaAtHome } = clientsOf(recording, 'sean', 'ana', 'seanAtHome', 'anaAtHome');
  await sean.send('attend', { code, name: "Sean O'Brien", token: sean.token });
  await ana.send('attend', { code, name: 'Ana D’Arcy', token: ana.token });
  await teacher.teach('seat', { all: true });
  const [room = ''] = (await teacher.send('enterClass', { code, token: teacher.token })).class.rooms;
  await teacher.teach('move', { student: 's1', place: null });
  await teacher.teach('move', { student: 's2', place: { room, seat: 'A1', role: 'player' } });
  await teacher.teach('move', { student: 's1', place: { room, seat: 'P1', role: 'player' } });
  const beside = { code: room, token: teacher.token, session: null, have: 0, beside: true };
  await teacher.send('enter', beside);
  await teacher.arrange('fill');
  await teacher.arrange('start');
  const session = (await teacher.send('enter', beside)).room.game?.session;
  for (const student of [sean, ana]) await student.enter(room);
  await sean.act('prepare', { to: ['A1'], n: 1 });
  await sean.wait();
  await ana.answer({ ...PROMISE, entry: {} });
  await teacher.act('end');

  for (const [player, name] of [[seanAtHome, "Sean O'Brien"] as const, [anaAtHome, 'Ana D’Arcy'] as const]) {
    const attempt = await player.send('attempt', { code, assignment: 1, name, role: 'A1', token: player.token });
    await player.enter(attempt.code);
    await player.wait(2000);
    if (player === anaAtHome) await player.arrange('reply', { question: 0, answer: false });
    await player.answer(PROMISE);
    await player.act('dawn', { within: 500 });
    await player.wait();
  }
  await teacher.send('deeds', { sessions: [session] });
  await teacher.send('results', { assignment: 1 });
}

/** The default agenda of rounds, step by step. Without `toTheEnd`, it stops in the middle of the first poll. */
async function rounds(recording: Recording, toTheEnd: boolean): Promise<void> {
  const { teacher, ada, ben, cem } = clientsOf(recording, 'teacher', 'ada', 'ben', 'cem');
  const { token } = teacher;
  const { code } = await teacher.send('openClass', { token, settings: { room: SETTINGS, leftovers: 'bots' } });
  const desk = async () => (await teacher.send('enterClass', { code, token })).class;
  const attend = async (student: typeof ada, name: string) => {
    await student.send('attend', { code, name, token: student.token });
    await student.send('enterClass', { code, token: student.token });
  };
  const next = async () => {
    const { at } = (await desk()).plan;
    await teacher.teach('step', { from: at, to: at + 1 });
  };
  const guess = { chosen: false, value: null, open: true, known: [] };
  // The games keep the class's settings, because built-in lessons may change.
  const steps = (await desk()).plan.steps.map(({ kind, minutes }) => ({ kind, minutes }));
  await teacher.teach('plan', { steps });
  await attend(ada, 'Ada');
  await attend(ben, 'Ben');
  await next();
  await next();
  await attend(cem, 'Cem');
  const [room = ''] = (await desk()).rooms;
  const session = (await ada.enter(room)).room.game?.session;
  await ada.act('prepare', { to: ['A1'], n: 1 });
  await next();
  await ada.study('guess', { guess });
  if (!toTheEnd) return;
  await teacher.teach('thaw');
  await next();
  await ben.study('guess', { guess });
  await teacher.teach('show');
  await ada.wait(2000);
  await next();
  await teacher.send('lead', { cursor: { session, seq: 2, at: 0, eyes: 'all' } });
  await ada.send('debrief', {});
  await next();
  await ada.enter(room);
  await teacher.teach('step', { from: 5, to: 7 });
  await ada.wait(2000);
  await teacher.teach('next-round', { rotate: false });
  await next();
  await desk();
}

/** The grades of the meeting and of the homework by student id, as the release's dashboard gave them. */
function gradesIn(code: ReleaseCode, steps: readonly Step[]) {
  const desk = Object.values(steps.at(-1)?.views?.['teacher'] ?? {}).find(
    (view) => 'roster' in view,
  ) as unknown as DashboardView;
  const games = Object.values(answerIn(steps, 'deeds').games).map((activity) => ({ round: 1, activity }));
  const [assignment] = desk.assignments;
  if (assignment === undefined || 'task' in assignment) throw new Error('The class has lost its assignment.');
  const meeting = code.classRows(desk, games);
  const homework = code.assignmentRows(desk.roster, assignment, answerIn(steps, 'results').attempts);
  const grades = meeting.map(({ id, grade }) => [
    id,
    [grade.grade, homework.find((row) => row.id === id)?.grade.grade],
  ]);
  return { code: desk.code, grades: Object.fromEntries(grades) as object };
}

/** The instructor looks at the marks, a new student comes, and the next meeting begins. */
async function nextMeeting(recording: Recording, code: string): Promise<void> {
  const { teacher, zoe } = clientsOf(recording, 'teacher', 'zoe');
  await teacher.send('enterClass', { code, token: teacher.token });
  await teacher.send('results', { assignment: 1 });
  await teacher.send('gradebook', {});
  await teacher.teach('next-meeting', { from: 1 });
  await zoe.send('attend', { code, name: 'Zoe', token: zoe.token });
}

async function recordCases(commit: string): Promise<void> {
  const code = await loadRelease(commit);
  const kept = (file: string) => path.join(CASES_FOLDER, file);
  const made = (file: string) => path.join(output, file);
  const keep = (file: string) => fs.cpSync(made(file), kept(file), { force: false });
  const write = (file: string, text: string) => {
    fs.writeFileSync(made(file), `${text}\n`);
    keep(file);
  };
  const visit = (name: string, start = FIRST_VISIT) => ({
    file: `${name}.jsonl`,
    start,
    store: code.sqliteStore(made(`${name}.db`), () => Date.now()),
  });

  await record(code, visit(`effects-${commit}`), effects);
  keep(`effects-${commit}.jsonl`);

  await record(code, visit(`rounds-${commit}`), (recording) => rounds(recording, true));
  keep(`rounds-${commit}.jsonl`);

  if (commit === '6bffcfcf') {
    await record(code, visit('mid-round'), (recording) => rounds(recording, false));
    keep('mid-round.db');
    const stored = JSON.parse(fs.readFileSync(kept('apostrophes.json'), 'utf8')) as { code: string };
    fs.cpSync(kept('apostrophes.db'), made('apostrophes-6bffcfcf.db'));
    await record(code, visit('apostrophes-6bffcfcf', RETURN_VISIT), (recording) => nextMeeting(recording, stored.code));
    keep('apostrophes-6bffcfcf.db');
    return;
  }

  const transcripts = { namesakes, 'shared-identifiers': sharedIdentifiers, 'user-agents': userAgents };
  for (const [name, play] of Object.entries(transcripts)) {
    await record(code, visit(name), play);
    keep(`${name}.jsonl`);
  }
  const { steps } = await record(code, visit('apostrophes'), apostrophes);
  keep('apostrophes.db');
  write('apostrophes.json', JSON.stringify(gradesIn(code, steps)));

  const lines: string[] = [];
  for (const { id } of code.LESSONS ?? []) {
    const { result } = await record<Homework>(code, visit(id), async (_, driver) => {
      // A socket reads this clock too, and would miss its heartbeats in a long game.
      Date.now = realNow;
      return doHomework(driver, await assign(driver, id));
    });
    lines.push(JSON.stringify({ id, ...result }));
  }
  write('homework.jsonl', lines.join('\n'));
}

try {
  const [, , commit] = process.argv;
  if (commit !== '50e81d61' && commit !== '6bffcfcf') throw new Error('Name the release: 50e81d61 or 6bffcfcf.');
  await recordCases(commit);
} finally {
  fs.rmSync(scratch, { recursive: true, force: true });
}
