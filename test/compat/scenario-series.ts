/** The part of the scenario for a class's battles, hints, excuses and the exit ticket's answers. */
import { attend, clientsOf, tokenOf, type Recording } from './recording.ts';
import { playUntil } from './scenario-cunning.ts';
import { gather, hangUp } from './scenario-rooms.ts';
import { RICH_QUESTION } from './scenario-sections.ts';

/** They fill one room, so nothing depends on the bots. */
const STUDENTS = ['Mae', 'Nils', 'Omar', 'Pia', 'Rui', 'Sol'];
const GENERALS = ['A1', 'A2', 'A3'];
const stepOf = (kind: string, fields: object = {}) => ({ id: kind, kind, minutes: null, ...fields });

/** What an agenda can hold besides. */
export const BATTLE_STEPS = [
  { kind: 'battles', minutes: 10, story: true, optional: true },
  { kind: 'missions', minutes: 10, optional: true },
  { kind: 'ticket', minutes: 3, concepts: ['choosing'] },
];

const PLAN = [
  stepOf('arrive'),
  stepOf('battles'),
  ...['vote', 'again'].map((id) => stepOf('vote', { id, question: { ...RICH_QUESTION, text: `A majority? (${id})` } })),
  stepOf('ticket', { concepts: ['promising'], questions: [RICH_QUESTION] }),
  stepOf('end'),
];

async function studentsEnter(recording: Recording, code: string): Promise<void> {
  for (const { send, token } of Object.values(clientsOf(recording, ...STUDENTS)))
    await send('enterClass', { code, token });
}

async function startBattles(recording: Recording, code: string) {
  const { captain } = clientsOf(recording, 'captain');
  await studentsEnter(recording, code);
  await captain.teach('go', { from: 0, to: 1 });
  const [room = ''] = (await captain.send('enterClass', { code, token: captain.token })).class.rooms;
  const company = { code: room, tokens: Object.fromEntries(STUDENTS.map((name) => [name, tokenOf(name)])) };
  return { company, ...(await gather(recording, company)) };
}

/** General 3 never moves, and the others hide their votes. Everyone is then ready, so a second battle begins at once. */
async function twoBattles(recording: Recording, code: string): Promise<string> {
  const { captain } = clientsOf(recording, 'captain');
  const { company, seats, session } = await startBattles(recording, code);
  const { A3: idle, ...active } = seats;
  for (const n of [1, 2]) {
    await seats[`P${n}`].act('prepare', { to: GENERALS, n });
    await playUntil(active, (turn) => turn === 5, true);
  }
  await captain.send('hint', { student: `s${STUDENTS.indexOf(idle.who) + 1}`, note: '先看最早的那封信。' });
  await captain.wait(45_000);
  await captain.enter(company.code);
  await captain.act('end');
  for (const student of Object.values(seats)) await student.arrange('ready', { on: true });
  await captain.wait(1000);
  await captain.enter(company.code);
  return session;
}

/** Mae votes and answers. Nils misses the first vote, and is excused from it. */
async function questions(recording: Recording, code: string): Promise<void> {
  const { captain, Mae } = clientsOf(recording, 'captain', 'Mae');
  const go = (id: string, from: number, step: string, refusal?: string) =>
    captain.send('teach', { id, step, command: { type: 'go', from, to: from + 1 } }, refusal);
  await go('at-another-step', 1, 'arrive', 'too-late');
  await go('at-the-battles', 1, 'battles');
  await hangUp(clientsOf(recording, ...STUDENTS.slice(1)));
  await Mae.study('vote', { discussion: 1, round: 'second', option: 'a' }, 'vote-closed');
  await Mae.study('vote', { discussion: 1, round: 'first', option: 'b' });
  const { counting } = (await captain.send('enterClass', { code, token: captain.token })).class;
  await captain.teach('count-activity', { activity: counting?.activity, on: true });
  await captain.teach('go', { from: 2, to: 3 });
  await captain.send('discussion', { others: true });

  await captain.teach('go', { from: 3, to: 4 });
  for (const option of [0, 1]) {
    await Mae.study('pose');
    const current = (await Mae.send('enterClass', { code, token: Mae.token })).class.quiz?.current;
    await Mae.study('pick', { question: current?.id, option: current?.question.options[option]?.id });
  }
  await captain.send('ticketAnswers', { cell: { student: 's1', column: 0 } });
  await captain.teach('go', { from: 4, to: 5 });
  const excuse = { type: 'excuse', meeting: 1, activity: counting?.activity, on: true };
  await captain.send('records', { command: { ...excuse, record: 'r2' } });
  await captain.send('records', { command: { ...excuse, record: 'r1' } }, 'changed-meanwhile');
  await hangUp({ Mae });
}

async function readMarks(recording: Recording, session: string): Promise<void> {
  const { captain } = clientsOf(recording, 'captain');
  const scope = { meeting: 1 };
  await captain.send('session', { session, review: true });
  await captain.send('marks', { scope });
  for (const who of ['r2', 'r6']) await captain.send('evidence', { scope, who });
  await captain.send('gradebook', {});
}

export async function seriesFirstVisit(recording: Recording) {
  const { captain } = clientsOf(recording, 'captain');
  const { token } = captain;
  const { code } = await captain.send('openClass', { token, plan: PLAN });
  await captain.send('enterClass', { code, token });
  const students = STUDENTS.map((name, i) => ({ name, id: `50${i}`, email: `${name.toLowerCase()}@example.org` }));
  await captain.send('roster', { students, only: false });
  for (const student of Object.values(clientsOf(recording, ...STUDENTS))) await attend(student, code, student.who);
  const session = await twoBattles(recording, code);
  await questions(recording, code);
  await readMarks(recording, session);
  await hangUp({ captain });
  return { code, session };
}

/** The server stops during the next meeting's first battle, without a pause. */
export async function unfinishedSeries(recording: Recording, stored: Awaited<ReturnType<typeof seriesFirstVisit>>) {
  const { captain } = clientsOf(recording, 'captain');
  const { code } = stored;
  await captain.send('enterClass', { code, token: captain.token });
  const steps = [stepOf('arrive'), stepOf('battles', { optional: true }), stepOf('end')];
  await captain.teach('add-meeting', { id: 'rematch', topic: null, protocol: 'paxos', steps });
  await captain.teach('next-meeting', { from: 1 });
  const { company, seats } = await startBattles(recording, code);
  await seats.P1.act('prepare', { to: GENERALS, n: 1 });
  return { ...stored, company };
}

/** The battle goes on, the next one follows it, and the instructor lets the step count. */
export async function seriesReturnVisit(recording: Recording, stored: Awaited<ReturnType<typeof unfinishedSeries>>) {
  const { captain } = clientsOf(recording, 'captain');
  const { code, session, company } = stored;
  const { counting } = (await captain.send('enterClass', { code, token: captain.token })).class;
  await studentsEnter(recording, code);
  const { seats } = await gather(recording, company);
  await playUntil(seats, (turn) => turn === 4);
  await captain.enter(company.code);
  await captain.act('end');
  for (const student of Object.values(seats)) await student.arrange('ready', { on: true });
  await captain.wait(1000);
  await hangUp(seats);
  await captain.teach('count-activity', { activity: counting?.activity, on: true });
  await captain.teach('go', { from: 1, to: 2 });
  await readMarks(recording, session);
  await captain.send('marks', { scope: { meeting: 2 } });
  await hangUp({ captain });
}
