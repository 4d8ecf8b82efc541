/** The part of the scenario for sets of battles in a room and in a class, the second marking scheme and calendar days. */
import { attend, clientsOf, SETTINGS, tokenOf, type Client, type Recording } from './recording.ts';
import { hasEnded, playUntil, threeRounds } from './scenario-cunning.ts';
import { gather, hangUp, openRoom, type Company } from './scenario-rooms.ts';
import { RICH_QUESTION } from './scenario-sections.ts';

const SETS = {
  ...SETTINGS,
  armies: 3,
  wishes: ['06:00', '07:00', '08:00'],
  battle: true,
  cunning: true,
  sets: true,
};
/** Each group fills one room, so nothing depends on the bots. */
const FRIENDS = ['Abi', 'Bram', 'Cleo', 'Dara', 'Emre', 'Fumi'];
const STUDENTS = ['Tess', 'Udo', 'Vera', 'Wen', 'Xia', 'Yuri'];
const GENERALS = ['A1', 'A2', 'A3'];
const SCHEME = { scheme: 2 };

const stepOf = (kind: string, fields: object = {}) => ({ id: kind, kind, minutes: null, ...fields });
const PLAN = [
  stepOf('arrive'),
  stepOf('battles', { sets: true }),
  stepOf('discuss'),
  stepOf('vote', { question: RICH_QUESTION }),
  stepOf('ticket', { concepts: ['promising'] }),
  stepOf('end'),
];

/** What an agenda can hold besides. */
export const SET_STEP = { kind: 'battles', minutes: 18, sets: true };

/** The officers begin their rounds a few seconds apart, which is long enough for the red army to use its trick. */
async function openRounds(seats: Record<string, Client>, careless = false): Promise<void> {
  for (const n of [1, 2]) {
    await seats[`P${n}`].act('prepare', { to: GENERALS, n });
    await playUntil(seats, (turn) => turn === 6, careless);
  }
}

/** The host gives notice, and the battle begins once all the others are ready. */
async function nextBattle(recording: Recording, company: Company) {
  const [host, ...guests] = Object.values(clientsOf(recording, ...FRIENDS));
  await host.arrange('start', { swap: true, notice: true });
  for (const guest of guests) await guest.arrange('ready', { on: true });
  return (await gather(recording, company)).seats;
}

/** The friends win their first battle, stop the second, and pause during the third. */
async function setAmongFriends(recording: Recording): Promise<Company> {
  const { Abi } = clientsOf(recording, 'Abi');
  const company = await openRoom(recording, SETS, FRIENDS, ['P1', 'P2', 'P3', ...GENERALS]);
  await Abi.arrange('start');
  const { seats } = await gather(recording, company);
  await threeRounds(seats);
  await playUntil(seats, hasEnded(seats));
  await openRounds(await nextBattle(recording, company));
  await Abi.act('end');
  await openRounds(await nextBattle(recording, company));
  await Abi.act('pause');
  await hangUp(seats);
  return company;
}

/** The set is played to its end, and a second one begins. */
async function restOfTheSet(recording: Recording, company: Company): Promise<void> {
  const { Abi } = clientsOf(recording, 'Abi');
  const { seats } = await gather(recording, company);
  await Abi.act('resume');
  await playUntil(seats, (turn) => turn === 5);
  for (let left = 2; left > 0; left -= 1) {
    await Abi.act('end');
    await Abi.send('record', {});
    await openRounds(await nextBattle(recording, company));
  }
  await Abi.act('end');
  await Abi.send('record', {});
  await hangUp(seats);
}

const enterClass = async ({ send, token }: Client, code: string) => (await send('enterClass', { code, token })).class;

async function studentsEnter(recording: Recording, code: string): Promise<void> {
  for (const student of Object.values(clientsOf(recording, ...STUDENTS))) await enterClass(student, code);
}

/** The instructor ends the room's battle, and its players are ready for the next. */
async function endBattle(recording: Recording, company: Company) {
  const { marshal } = clientsOf(recording, 'marshal');
  await marshal.enter(company.code);
  await marshal.act('end');
  for (const student of Object.values(clientsOf(recording, ...STUDENTS))) await student.arrange('ready', { on: true });
  await marshal.wait(1000);
  return gather(recording, company);
}

async function startSet(recording: Recording, code: string) {
  const { marshal } = clientsOf(recording, 'marshal');
  await studentsEnter(recording, code);
  await marshal.teach('go', { from: 0, to: 1, ...SCHEME });
  const [room = ''] = (await enterClass(marshal, code)).rooms;
  const company = { code: room, tokens: Object.fromEntries(STUDENTS.map((name) => [name, tokenOf(name)])) };
  return { company, ...(await gather(recording, company)) };
}

/** The class wins its first battle. In the second, the generals hide their votes, and one of them is sent a note. */
async function classSet(recording: Recording, code: string): Promise<string> {
  const { marshal } = clientsOf(recording, 'marshal');
  const { company, seats, session } = await startSet(recording, code);
  for (const n of [1, 2, 3]) {
    await seats[`P${n}`].act('prepare', { to: GENERALS, n });
    await playUntil(seats, (turn) => turn === 15 || hasEnded(seats)());
  }
  await playUntil(seats, hasEnded(seats));
  for (const student of Object.values(seats)) await student.arrange('ready', { on: true });
  await marshal.wait(1000);
  const second = await gather(recording, company);
  await openRounds(second.seats, true);
  const { A1: stuck } = second.seats;
  const warning = { sentence: 'remark_G4', facts: { n: 2 }, isMistake: true, blocks: false };
  await stuck.send('stuck', { on: { session: second.session, rule: 'G4', since: 0, warning } });
  await marshal.send('hint', { student: `s${STUDENTS.indexOf(stuck.who) + 1}`, note: 'Look again.', noteOnly: true });
  await marshal.enter(company.code);
  await marshal.act('end');
  return session;
}

async function answer(recording: Recording, student: Client, code: string, count: number): Promise<void> {
  for (let left = count; left > 0; left -= 1) {
    await student.study('pose');
    const { current } = (await enterClass(student, code)).quiz ?? {};
    await student.study('pick', { question: current?.id, option: current?.question.options[left % 2]?.id });
  }
}

/** Zed comes only for the exit ticket. Tess answers two of its questions, and the vote is made to count afterwards. */
async function restOfTheMeeting(recording: Recording, code: string): Promise<void> {
  const { marshal, Tess, Zed } = clientsOf(recording, 'marshal', 'Tess', 'Zed');
  await hangUp(clientsOf(recording, ...STUDENTS.slice(1)));
  await marshal.teach('go', { from: 1, to: 2, ...SCHEME });
  await marshal.teach('open-moment', { ask: true });
  await marshal.teach('go', { from: 2, to: 3, ...SCHEME });
  const { counting, discussion } = await enterClass(marshal, code);
  await Tess.study('vote', { discussion: discussion?.number, option: 'b' });
  await marshal.teach('go', { from: 3, to: 4, ...SCHEME });
  await attend(Zed, code, 'Zed');
  await enterClass(Zed, code);
  await answer(recording, Tess, code, 2);
  await marshal.teach('go', { from: 4, to: 5, ...SCHEME });
  for (const activity of [counting?.activity, 'ticket']) await marshal.teach('count-activity', { activity, on: true });
  await hangUp({ Zed });
}

/** The meeting ends in a recess, with the next one dated. Tess leaves one question of the homework blank. */
async function afterTheMeeting(recording: Recording, code: string): Promise<void> {
  const { marshal, Tess } = clientsOf(recording, 'marshal', 'Tess');
  const task = { kind: 'questions', concepts: ['choosing'], count: 3 };
  await marshal.teach('assign', { task, title: null, until: null, meeting: 1, ...SCHEME });
  await marshal.teach('add-meeting', { id: 'again', topic: null, protocol: 'paxos', steps: PLAN });
  const monday = { section: null, at: Date.UTC(2026, 0, 12, 20), day: '2026-01-12' };
  await marshal.teach('set-dates', { dates: [{ meeting: 'again', ...monday }] });
  await marshal.send('material', { part: 0 });
  await marshal.teach('next-meeting', { from: 1, recess: true });
  await hangUp({ Tess });

  const sheet = { code, assignment: 1, token: Tess.token };
  await Tess.send('look', { code });
  await Tess.send('beginWorksheet', sheet);
  for (const option of [0, 1]) {
    const current = (await Tess.send('worksheet', { ...sheet, command: { type: 'pose' } })).worksheet.quiz?.current;
    const command = { type: 'pick', question: current?.id, option: current?.question.options[option]?.id };
    await Tess.send('worksheet', { ...sheet, command });
  }
  await hangUp({ Tess });
}

async function readBack(recording: Recording, code: string, session: string): Promise<void> {
  const { marshal, Udo } = clientsOf(recording, 'marshal', 'Udo');
  await marshal.send('session', { session });
  for (const scope of [{ meeting: 1 }, { assignment: 1 }]) await marshal.send('marks', { scope });
  await marshal.send('evidence', { scope: { meeting: 1 }, who: 'r7' });
  await marshal.send('gradebook', {});
  await marshal.send('material', { part: 0 });
  for (const { send, token } of [marshal, Udo]) {
    await send('POST /shares/games', { code, token });
    await send('POST /shares/game', { code, token, session });
  }
}

export async function setsFirstVisit(recording: Recording) {
  const friends = await setAmongFriends(recording);
  const { marshal } = clientsOf(recording, 'marshal');
  const { code } = await marshal.send('openClass', { token: marshal.token, plan: PLAN });
  await enterClass(marshal, code);
  const students = [...STUDENTS, 'Zed'].map((name, i) => ({
    name,
    id: `70${i}`,
    email: `${name.toLowerCase()}@example.org`,
  }));
  await marshal.send('roster', { students, only: false });
  for (const student of Object.values(clientsOf(recording, ...STUDENTS))) await attend(student, code, student.who);
  const session = await classSet(recording, code);
  await restOfTheMeeting(recording, code);
  await afterTheMeeting(recording, code);
  await readBack(recording, code, session);
  await hangUp({ marshal });
  return { friends, code, session };
}

/** The server stops during the second battle of the next meeting's set, without a pause. */
export async function unfinishedSet(recording: Recording, stored: Awaited<ReturnType<typeof setsFirstVisit>>) {
  const { marshal } = clientsOf(recording, 'marshal');
  await enterClass(marshal, stored.code);
  await marshal.teach('hold-meeting', { from: 2, meeting: 2 });
  for (const { send, token } of Object.values(clientsOf(recording, ...STUDENTS)))
    await send('enterClass', { code: stored.code, token, attended: 2 });
  const { company } = await startSet(recording, stored.code);
  const { seats } = await endBattle(recording, company);
  await seats.P1.act('prepare', { to: GENERALS, n: 1 });
  return { ...stored, company };
}

/** Both sets go on where they were. */
export async function setsReturnVisit(recording: Recording, stored: Awaited<ReturnType<typeof unfinishedSet>>) {
  const { marshal } = clientsOf(recording, 'marshal');
  const { friends, code, session, company } = stored;
  await enterClass(marshal, code);
  await studentsEnter(recording, code);
  await playUntil((await gather(recording, company)).seats, (turn) => turn === 4);
  await hangUp((await endBattle(recording, company)).seats);
  await marshal.teach('go', { from: 1, to: 5, ...SCHEME });
  await readBack(recording, code, session);
  await marshal.send('marks', { scope: { meeting: 2 } });
  await hangUp({ marshal });
  await restOfTheSet(recording, friends);
}
