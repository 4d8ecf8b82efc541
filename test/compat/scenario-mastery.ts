/** The part of the scenario for tracked rules, skipped questions and homework until it is mastered. */
import { attend, clientsOf, comeBack, tokenOf, type Client, type Recording } from './recording.ts';
import { hasEnded, playUntil } from './scenario-cunning.ts';
import { gather, hangUp } from './scenario-rooms.ts';

const STUDENTS = ['Hana', 'Ilya', 'Jun', 'Kira', 'Luis', 'Mona'];
const GENERALS = ['A1', 'A2', 'A3'];
const AS_A_PAGE = { scheme: 2, tracksRules: true };

export const CAMPAIGN_BRIEFING = { kind: 'brief', minutes: 2, campaign: true };
export const MASTERY_TASK = { kind: 'questions', concepts: ['promising', 'choosing'], count: 4, inARow: 2 };

const stepOf = (kind: string, fields: object = {}) => ({ id: kind, kind, minutes: null, ...fields });
const PLAN = [
  stepOf('arrive'),
  stepOf('battles', { sets: true }),
  stepOf('discuss'),
  stepOf('ticket'),
  stepOf('brief', CAMPAIGN_BRIEFING),
  stepOf('end'),
];

const enterClass = async ({ send, token }: Client, code: string) => (await send('enterClass', { code, token })).class;

/** A student's quiz. `send` sends a command, and `read` returns the quiz as it stands. An answer is `r` (right) or `w`. */
export function quizOf(recording: Recording, send, read) {
  async function pose() {
    await send({ type: 'pose' });
    return (await read()).current;
  }
  async function pick({ id, question }, answer: string): Promise<void> {
    const right = recording.rightOption(question);
    const option = question.options.find((one) => (one.id === right) === (answer === 'r'));
    await send({ type: 'pick', question: id, option: option.id });
  }
  async function answer(answers: string): Promise<void> {
    for (const one of answers) await pick(await pose(), one);
  }
  async function skip() {
    const current = await pose();
    await send({ type: 'skip', question: current.id });
    return current;
  }
  return { pick, answer, skip, read };
}

export function ticketOf(recording: Recording, student: Client, code: string) {
  const send = ({ type, ...fields }) => student.study(type, fields);
  return quizOf(recording, send, async () => (await enterClass(student, code)).quiz);
}

function sheetOf(recording: Recording, code: string, assignment: number, name: string) {
  const { home } = clientsOf(recording, 'home');
  const address = { code, assignment, token: tokenOf(name) };
  const send = (command?: object, refusal?: string) => home.send('worksheet', { ...address, command }, refusal);
  const begin = () => home.send('beginWorksheet', address);
  return { ...quizOf(recording, send, async () => (await send()).worksheet.quiz), send, begin };
}

/** The student has joined the class with `tokenOf(name)`. */
export async function beginSheet(recording: Recording, code: string, assignment: number, name: string) {
  const sheet = sheetOf(recording, code, assignment, name);
  await sheet.begin();
  return sheet;
}

/** The class wins one battle, in which one student reports what is on their screen. */
async function trackedBattle(recording: Recording, code: string): Promise<string> {
  const { mentor } = clientsOf(recording, 'mentor');
  await mentor.teach('go', { from: 0, to: 1, ...AS_A_PAGE });
  const [room = ''] = (await enterClass(mentor, code)).rooms;
  const tokens = Object.fromEntries(STUDENTS.map((name) => [name, tokenOf(name)]));
  const { seats, session } = await gather(recording, { code: room, tokens });
  const warning = { sentence: 'remark_G4', facts: { n: 2 }, isMistake: true, blocks: false };
  await seats.A1.send('stuck', { on: null, screen: { session, warning } });
  for (const n of [1, 2, 3]) {
    await seats[`P${n}`].act('prepare', { to: GENERALS, n });
    await playUntil(seats, (turn) => turn === 15 || hasEnded(seats)());
  }
  await playUntil(seats, hasEnded(seats));
  await mentor.teach('go', { from: 1, to: 2, ...AS_A_PAGE });
  return session;
}

/** Mona has lost her phone, and borrows another. In the ticket, Hana returns to the question that she skipped, and Ilya doesn't. */
async function restOfTheMeeting(recording: Recording, code: string): Promise<void> {
  const { mentor, Hana, Ilya, borrowed } = clientsOf(recording, 'mentor', 'Hana', 'Ilya', 'borrowed');
  await hangUp(clientsOf(recording, ...STUDENTS.slice(2)));
  await comeBack(borrowed, code, 'Mona');

  await mentor.teach('go', { from: 2, to: 3, ...AS_A_PAGE });
  for (const student of [Hana, Ilya]) {
    const ticket = ticketOf(recording, student, code);
    const skipped = await ticket.skip();
    await ticket.answer('rrwr');
    if (student === Hana) await ticket.pick(skipped, 'r');
  }
  await mentor.teach('go', { from: 3, to: 4, ...AS_A_PAGE });
  await mentor.teach('go', { from: 4, to: 5, ...AS_A_PAGE });
  await mentor.teach('count-activity', { activity: 'ticket', on: true });
  await hangUp({ Hana, Ilya, borrowed });
}

/** Hana masters one concept of two, and has to wait after a mistake. Ilya skips a question of the second homework. */
async function homework(recording: Recording, code: string): Promise<void> {
  const { mentor } = clientsOf(recording, 'mentor');
  const week = { title: 'Week 1', until: null, meeting: 1, scheme: 2 };
  await mentor.teach('assign', { ...week, task: MASTERY_TASK, after: 0 });
  await mentor.teach('assign', { ...week, task: MASTERY_TASK, after: 0 });
  const task = { kind: 'questions', concepts: ['reporting'], count: 3 };
  await mentor.teach('assign', { task, title: 'Reports', until: null, scheme: 2 });
  await mentor.teach('save-draft', { homework: { task: MASTERY_TASK, title: 'Week 2', until: null } });

  const mastery = await beginSheet(recording, code, 1, 'Hana');
  await mastery.answer('rrrw');
  await mastery.send({ type: 'pose' }, 'too-fast');
  const fixed = await beginSheet(recording, code, 2, 'Ilya');
  await fixed.skip();
  await fixed.answer('r');
  await hangUp(clientsOf(recording, 'home'));
}

async function readBack(recording: Recording, code: string, session: string): Promise<void> {
  const { mentor } = clientsOf(recording, 'mentor');
  await mentor.send('session', { session });
  for (const scope of [{ meeting: 1 }, { assignment: 1 }, { assignment: 2 }]) await mentor.send('marks', { scope });
  for (const who of ['s1', 's2', 's4']) await mentor.send('evidence', { scope: { meeting: 1 }, who });
  await mentor.send('evidence', { scope: { assignment: 1 }, who: 'p1' });
  await mentor.send('results', { assignment: 1 });
  await mentor.send('gradebook', {});
  await mentor.send('draft', { draft: 1 });
  await mentor.send('material', { part: 0 });
  await mentor.send('POST /shares/games', { code, token: mentor.token, describe: 'all' });
}

export async function masteryFirstVisit(recording: Recording) {
  const { mentor } = clientsOf(recording, 'mentor');
  const { code } = await mentor.send('openClass', { token: mentor.token, plan: PLAN });
  await enterClass(mentor, code);
  for (const student of Object.values(clientsOf(recording, ...STUDENTS))) {
    await attend(student, code, student.who);
    await enterClass(student, code);
  }
  const session = await trackedBattle(recording, code);
  await restOfTheMeeting(recording, code);
  await homework(recording, code);
  await readBack(recording, code, session);
  await hangUp({ mentor });
  return { code, session };
}

/** The server stops during the next meeting's ticket, in which Hana has skipped a question. */
export async function unfinishedTicket(recording: Recording, stored: Awaited<ReturnType<typeof masteryFirstVisit>>) {
  const { mentor, Hana } = clientsOf(recording, 'mentor', 'Hana');
  await enterClass(mentor, stored.code);
  await mentor.teach('next-meeting', { from: 1 });
  await mentor.teach('set-steps', { steps: ['arrive', 'ticket', 'end'].map((kind) => stepOf(kind)) });
  await enterClass(Hana, stored.code);
  await mentor.teach('go', { from: 0, to: 1, ...AS_A_PAGE });
  await ticketOf(recording, Hana, stored.code).skip();
  await hangUp({ mentor, Hana });
  return stored;
}

/** Hana and Ilya answer what they had skipped, and Hana masters the other concept. */
export async function masteryReturnVisit(recording: Recording, stored: Awaited<ReturnType<typeof masteryFirstVisit>>) {
  const { mentor, Hana, home } = clientsOf(recording, 'mentor', 'Hana', 'home');
  const { code, session } = stored;
  await enterClass(mentor, code);
  await readBack(recording, code, session);
  for (const quiz of [ticketOf(recording, Hana, code), sheetOf(recording, code, 2, 'Ilya')]) {
    await quiz.pick((await quiz.read()).skipped[0], 'r');
    await quiz.answer('w');
  }
  await sheetOf(recording, code, 1, 'Hana').answer('rr');
  await mentor.send('gradebook', {});
  await hangUp({ mentor, Hana, home });
}
