/**
 * The part of the marked class for students with several devices, late students and outages. Each student is named after what
 * they do. Unless it says otherwise, a phone comes first and gets half of its answers right, and a laptop gets all of them right.
 */
import { PIN } from '../support/by-name.ts';
import { clientsOf, PROMISE, signInByLink, tokenOf, type Client, type Recording } from './recording.ts';
import { MASTERY_TASK, quizOf, ticketOf } from './scenario-mastery.ts';
import { hangUp } from './scenario-rooms.ts';
import { RICH_QUESTION } from './scenario-sections.ts';
import { SCENE_LESSON } from './scenario-term.ts';

/** They are on the class's first roster. */
export const DEVICE_STUDENTS = [
  'One Device',
  'Homework Only',
  'Two Devices',
  'New Pin',
  'Wrong Pins',
  'Link Mine',
  'Link Foreign',
  'Link Unopened',
  'Link Replaced',
  'Merged Tries',
  'Merged Mastery',
  'Merge Undone',
  'Listed Namesake',
  'Kept Apart',
  'Typing Error',
  'Signed Out',
  'Dropped Name',
  'Left Class',
  'Left Returned',
  'Noted Proven',
  'Noted Typed',
  'Open Worksheet',
  'Open Lesson',
  'Outage Moved',
  'Outage Extended',
  'Outage Lapsed',
  'Sealed Answered',
  'Sealed Extended',
];
/** She is added to the roster after the first meeting. */
export const SECOND_WEEKS_STUDENT = 'Second Week';

/** The tokens of each student's devices, as in `{ 'Link Mine': { phone: '…', link: '…' } }`. */
type Devices = Record<string, Record<string, string>>;

export interface MarkedClass {
  readonly code: string;
  readonly devices: Devices;
}

const at = (day: number, hour: number, minute = 0) => Date.UTC(2026, 0, day, hour, minute);

export const QUESTIONS = { kind: 'questions', concepts: ['choosing'], count: 2 };
export const HALF = 'rw';
export const ALL = 'r';
const WEEKLY_QUIZZES = 3;
const OTHER_PIN = '730194';

const STEPS = [
  { kind: 'arrive' },
  { kind: 'vote', question: RICH_QUESTION },
  { kind: 'vote', question: RICH_QUESTION },
  { kind: 'ticket', concepts: ['promising'] },
  { kind: 'end' },
].map((step) => ({ ...step, minutes: null }));

export const rosterEntryOf = (name: string) => ({ name, id: name.toLowerCase().replace(' ', '.'), email: null });

/** A student's device. Its token is noted in `devices`, where a later visit finds it. */
function deviceOf(recording: Recording, { code, devices }: MarkedClass, name: string, label: string) {
  const who = `${name.replace(' ', '')}-${label}`;
  const client: Client = { ...clientsOf(recording, who)[who], token: devices[name]?.[label] ?? tokenOf(who) };
  const { send, token } = client;
  const { home } = clientsOf(recording, 'home');
  const enter = async () => (await send('enterClass', { code, token })).class;

  /** Returns whether this device is new. */
  function note(): boolean {
    const isNew = devices[name]?.[label] === undefined;
    (devices[name] ??= {})[label] = token;
    return isNew;
  }

  /** A student's first device chooses her PIN, and a later one gives it. */
  async function join(fields: object = {}): Promise<void> {
    const pin = name in devices && !('namesake' in fields) ? { pin: PIN } : { newPin: PIN };
    if (note()) await home.send('attend', { code, token, name, ...pin, ...fields });
  }

  async function attend(): Promise<void> {
    await join();
    await enter();
  }

  async function vote(): Promise<void> {
    await client.study('vote', { discussion: (await enter()).discussion?.number, option: 'b' });
  }

  /** `pattern` is repeated until `count` more questions are answered, or else all. */
  async function takeTicket(pattern: string, count?: number): Promise<void> {
    await attend();
    const ticket = ticketOf(recording, client, code);
    const { size, answered } = await ticket.read();
    await ticket.answer(''.padEnd(count ?? size - answered, pattern));
    await send('hang up');
  }

  async function begin(request: 'beginWorksheet' | 'attempt', assignment: number, fields: object = {}) {
    // A connection that has begun much work has to queue, which never ends while the clock stands still.
    await home.send('hang up');
    await join({ fromHome: true });
    return home.send(request, { code, assignment, token, ...fields });
  }

  async function openHomework(assignment: number) {
    await begin('beginWorksheet', assignment);
    const onSheet = (command?: object) => home.send('worksheet', { code, assignment, token, command });
    return { send: onSheet, ...quizOf(recording, onSheet, async () => (await onSheet()).worksheet.quiz) };
  }

  async function doHomework(assignment: number, pattern: string, count = QUESTIONS.count) {
    const sheet = await openHomework(assignment);
    await sheet.answer(''.padEnd(count, pattern));
    return sheet;
  }

  /** Stops after the first letter of `SCENE_LESSON`. */
  async function beginLesson(assignment: number): Promise<void> {
    await client.enter((await begin('attempt', assignment, { role: 'A1' })).code, token);
    await client.wait(2000);
    await client.answer(PROMISE);
    await client.wait(1500);
    await send('hang up');
  }

  /** Sends a request that takes the class's code and this device's token. */
  const ask = (request: string, fields: object = {}, refusal?: string) =>
    send(request, { code, token, ...fields }, refusal);
  return { ...client, note, ask, join, attend, vote, takeTicket, openHomework, doHomework, beginLesson };
}

/** The instructor's requests, and the students' devices. */
export function castOf(recording: Recording, marked: MarkedClass, instructor = 'teacher') {
  const { code } = marked;
  const { [instructor]: teacher } = clientsOf(recording, instructor);
  const desk = async () => (await teacher.send('enterClass', { code, token: teacher.token })).class;
  const device = (name: string, label: string) => deviceOf(recording, marked, name, label);
  const recordOf = async (name: string) => (await teacher.send('records', {})).records.find((one) => one.name === name);

  async function onRecord(name: string, type: string, fields: object = {}): Promise<void> {
    await teacher.send('records', { command: { type, record: (await recordOf(name)).record, ...fields } });
  }

  /** Where both have a try, the later one counts. */
  async function merge(from: string, into: string): Promise<void> {
    const pair = { from: (await recordOf(from)).record, into: (await recordOf(into)).record };
    const { tries } = await teacher.send('mergeTries', pair);
    const counts = Object.entries(tries).map(([column, { entries }]) => ({ column, who: entries.at(-1).who }));
    await teacher.send('records', { command: { type: 'merge', ...pair, counts } });
  }

  /** Signs in the student's device `link`. */
  async function signIn(name: string, answer: object = {}): Promise<void> {
    const { record } = await recordOf(name);
    const secret = (await teacher.send('links', {})).links.find((one) => one.record === record).link;
    const browser = device(name, 'link');
    browser.note();
    await signInByLink(browser, code, secret, answer);
    await hangUp({ browser });
  }

  /** Returns the assignment's number. */
  async function assign(title: string, task: object, until: number | null): Promise<number> {
    await teacher.teach('assign', { task, title, until });
    return (await desk()).assignments.length;
  }

  async function assignLesson(title: string, until: number | null): Promise<number> {
    await teacher.teach('assign', { lesson: SCENE_LESSON.id, own: true, title, until });
    return (await desk()).assignments.length;
  }

  const adjust = (name: string, assignment: number, adjustment: object) =>
    onRecord(name, 'adjust', { columns: [`homework_${assignment}`], adjustment });
  const extend = (name: string, assignment: number, until: number) => adjust(name, assignment, { until });

  const phone = (name: string) => device(name, 'phone');
  const laptop = (name: string) => device(name, 'laptop');
  const link = (name: string) => device(name, 'link');
  const records = { recordOf, onRecord, merge, adjust, extend };
  return { marked, teacher, desk, assign, assignLesson, ...records, signIn, device, phone, laptop, link };
}

export type Cast = ReturnType<typeof castOf>;
type Device = ReturnType<typeof deviceOf>;

/** These come by their personal link, and never choose a PIN. */
const BY_LINK = ['Link Replaced', 'Noted Proven'];

/** Names that aren't on the roster, by the student whose laptop has typed them. */
const ALIASES = { 'Merged Tries': 'Merged Alias', 'Merged Mastery': 'Mastery Alias', 'Merge Undone': 'Undone Alias' };
const TYPO = 'Typing Eror';

/** Begins a meeting in which `voters` answer both votes, and goes on to its exit ticket. */
async function reachTicket({ teacher, desk }: Cast, topic: string, voters: readonly Device[]): Promise<void> {
  await teacher.teach('add-meeting', { id: topic.toLowerCase(), topic, protocol: 'paxos', steps: STEPS });
  await teacher.teach('next-meeting', { from: (await desk()).meeting });
  for (const voter of voters) await voter.attend();
  for (const from of [0, 1]) {
    await teacher.teach('go', { from, to: from + 1 });
    for (const voter of voters) await voter.vote();
    await teacher.wait(60_000);
  }
  await teacher.teach('go', { from: 2, to: 3 });
  await hangUp({ ...voters });
}

async function endMeeting({ teacher }: Cast): Promise<void> {
  await teacher.wait(60_000);
  await teacher.teach('go', { from: 3, to: 4 });
}

/** Two Devices answers two of the ticket's questions on her phone, and the rest on her laptop. */
async function firstMeeting(cast: Cast): Promise<void> {
  const { phone, laptop, link } = cast;
  const staysAway = /^(Outage|Sealed|Homework|Dropped|Typing) /;
  const byName = DEVICE_STUDENTS.filter((name) => !BY_LINK.includes(name) && !staysAway.test(name));
  for (const name of BY_LINK) await cast.signIn(name);
  await reachTicket(cast, 'Devices', [...BY_LINK.map(link), ...byName.map(phone)]);
  for (const name of BY_LINK) await link(name).takeTicket(HALF);
  for (const name of byName) await phone(name).takeTicket(HALF, name === 'Two Devices' ? 2 : undefined);
  for (const name of ['Two Devices', ALIASES['Merged Tries']]) await laptop(name).takeTicket(ALL);
  await endMeeting(cast);
}

async function pins({ phone, laptop }: Cast, [first]: readonly number[]): Promise<void> {
  for (const name of ['One Device', 'Homework Only', 'New Pin', TYPO]) await phone(name).doHomework(first, HALF);
  await phone('Two Devices').doHomework(first, HALF, 1);
  await laptop('Two Devices').doHomework(first, ALL, 1);
  await laptop('New Pin').join();
  await laptop('New Pin').ask('setPin', { pin: OTHER_PIN });
  for (let misses = 0; misses < 3; misses += 1)
    await laptop('Wrong Pins').ask('attend', { name: 'Wrong Pins', pin: OTHER_PIN }, 'wrong-pin');
  await hangUp({ ...['New Pin', 'Wrong Pins'].map(laptop) });
}

/** Link Mine says that her phone's work is hers, and Link Foreign that it isn't. */
async function links(cast: Cast, [first, second]: readonly number[]): Promise<void> {
  const { phone, link, signIn } = cast;
  for (const name of ['Link Unopened', 'Link Mine', 'Link Foreign']) await phone(name).doHomework(first, HALF);
  await signIn('Link Mine', { mine: true });
  await signIn('Link Foreign', { mine: false });
  for (const name of ['Link Mine', 'Link Foreign', 'Link Replaced']) await link(name).doHomework(second, ALL);
  await link('Link Foreign').doHomework(first, ALL);
  await cast.onRecord('Link Replaced', 'replace-link');
}

/** Each laptop is another student with the same name. The first stays on the list. */
async function namesakes({ teacher, laptop, recordOf }: Cast, [first]: readonly number[]): Promise<void> {
  for (const name of ['Listed Namesake', 'Kept Apart']) {
    await laptop(name).join({ namesake: true, fromHome: true });
    await laptop(name).doHomework(first, ALL);
  }
  await teacher.send('unclear', { command: { type: 'keep-apart', record: (await recordOf('Kept Apart (2)')).record } });
}

async function merges({ teacher, phone, laptop, recordOf, merge }: Cast, [first]: readonly number[]): Promise<void> {
  for (const name of ['Merged Tries', 'Merge Undone']) {
    await phone(name).doHomework(first, HALF);
    await laptop(ALIASES[name]).doHomework(first, ALL);
    await merge(ALIASES[name], name);
  }
  const [{ record }] = (await recordOf('Merge Undone')).merged;
  await teacher.send('records', { command: { type: 'unmerge', record } });
}

/** A verified student and another each get an override with a note, a note alone, an excuse and an uploaded mark. */
async function instructorsMarks(cast: Cast, [first, second, third]: readonly number[]): Promise<void> {
  const { teacher, phone, link, recordOf, adjust } = cast;
  const marks = [];
  for (const [name, device] of Object.entries({ 'Noted Proven': link, 'Noted Typed': phone })) {
    for (const quiz of [first, second]) await device(name).doHomework(quiz, HALF);
    await adjust(name, first, { understanding: 85, note: 'Marked again.' });
    await adjust(name, second, { note: 'See me about this.' });
    await adjust(name, third, { excused: true });
    marks.push({ record: (await recordOf(name)).record, mark: 77 });
  }
  await teacher.send('uploads', { command: { type: 'add', title: 'Report', marks } });
}

/** Left Returned comes back on a laptop, with her PIN. */
async function departures({ phone, laptop }: Cast, [first, second]: readonly number[]): Promise<void> {
  for (const name of ['Signed Out', 'Left Class', 'Left Returned']) await phone(name).doHomework(first, HALF);
  await phone('Dropped Name').openHomework(first);
  await phone('Dropped Name').ask('dropName');
  await phone('Signed Out').ask('revokeToken');
  for (const device of ['Left Class', 'Left Returned'].map(phone)) {
    await device.attend();
    await device.study('leave');
  }
  await hangUp({ ...['Dropped Name', 'Signed Out', 'Left Class', 'Left Returned'].map(phone) });
  await laptop('Left Returned').doHomework(second, ALL);
}

async function homework(cast: Cast, deadline: number): Promise<void> {
  const { teacher, phone, laptop, assign } = cast;
  const quizzes = [];
  for (let n = 1; n <= WEEKLY_QUIZZES; n += 1) quizzes.push(await assign(`Quiz ${n}`, QUESTIONS, deadline));
  for (const part of [pins, links, namesakes, merges, instructorsMarks, departures]) await part(cast, quizzes);

  const mastery = await assign('Mastery', MASTERY_TASK, deadline);
  await phone('Merged Mastery').doHomework(mastery, ALL, 1);
  await laptop(ALIASES['Merged Mastery']).doHomework(mastery, ALL, 2);
  await cast.merge(ALIASES['Merged Mastery'], 'Merged Mastery');
  await phone('Merged Mastery').doHomework(mastery, ALL, 1);
  await teacher.teach('set-assignment', { assignment: quizzes[0], open: false, until: deadline });
}

/** Two students are new, after the first quiz has closed: one is added to the roster, and the other only types a name. */
async function secondMeeting(cast: Cast): Promise<void> {
  const { teacher, phone } = cast;
  await teacher.send('roster', { students: [rosterEntryOf('Added Late')], only: false, mode: 'add' });
  const late = [SECOND_WEEKS_STUDENT, 'Added Late', 'Unlisted Late'].map(phone);
  await reachTicket(cast, 'Latecomers', late);
  for (const device of late) await device.takeTicket(ALL);
  await endMeeting(cast);
}

/** Two meetings, each with two votes and an exit ticket, and the homework between them. */
export async function severalDevices(recording: Recording, marked: MarkedClass, deadline: number): Promise<void> {
  const cast = castOf(recording, marked);
  await firstMeeting(cast);
  await homework(cast, deadline);
  await secondMeeting(cast);
}

/** The deadline of "Lapsed" passes in both outages. That of "Moved", and an extension of it, pass only in the second. */
export async function beforeOutages(recording: Recording, marked: MarkedClass): Promise<void> {
  const { phone, assign, extend } = castOf(recording, marked);
  const lapsed = await assign('Lapsed', QUESTIONS, at(5, 11));
  await phone('Outage Lapsed').doHomework(lapsed, ALL, 1);
  await phone('Outage Moved').doHomework(lapsed, ALL);
  await extend('Outage Extended', await assign('Moved', QUESTIONS, at(5, 22)), at(5, 23));
}

/** The deadline of the instructor's own question passes while the server runs. Only then does a student get an extension. */
async function betweenOutages(recording: Recording, marked: MarkedClass, deadline: number): Promise<void> {
  const { teacher, desk, phone, assign, extend } = castOf(recording, marked);
  await desk();
  const task = { kind: 'own', questions: [RICH_QUESTION], sealed: true };
  const sealed = await assign('Sealed', task, at(5, 12, 1));
  const { send } = await phone('Sealed Answered').openHomework(sealed);
  const { current } = (await send({ type: 'pose' })).worksheet.quiz;
  await send({ type: 'pick', question: current.id, option: 'b' });
  await teacher.wait(60_000);
  await extend('Sealed Extended', sealed, deadline);
}

/** Work without a deadline that is under way when the server stops. The worksheet has one answer, and its next question on screen. */
async function openWork({ phone, assign, assignLesson }: Cast): Promise<void> {
  const quiz = await assign('Open quiz', { ...QUESTIONS, count: 3 }, null);
  const sheet = await phone('Open Worksheet').doHomework(quiz, ALL, 1);
  await sheet.send({ type: 'pose' });
  await phone('Open Lesson').beginLesson(await assignLesson('Open lesson', null));
}

/** One student uses the time that the outage has added. No later outage touches the rest of this visit's work. */
async function afterOutages(recording: Recording, marked: MarkedClass): Promise<void> {
  const cast = castOf(recording, marked);
  const { assignment } = (await cast.desk()).assignments.find(({ title }) => title === 'Moved');
  await cast.phone('Outage Moved').doHomework(assignment, ALL);
  await openWork(cast);
}

/** The server is off before each of these visits. */
export const VISITS_AFTER_OUTAGES = [
  { start: at(5, 12), play: betweenOutages },
  { start: at(6, 8), play: afterOutages },
];
