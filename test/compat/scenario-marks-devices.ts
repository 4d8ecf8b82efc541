/**
 * The part of the marked class for students with several devices, late students and outages. Each student is named after what
 * they do. Unless it says otherwise, a phone comes first and gets half of its answers right, and a laptop gets all of them right.
 */
import { clientsOf, PROMISE, tokenOf, type Client, type Recording } from './recording.ts';
import { MASTERY_TASK, quizOf, ticketOf } from './scenario-mastery.ts';
import { hangUp } from './scenario-rooms.ts';
import { RICH_QUESTION } from './scenario-sections.ts';
import { finishScene, SCENE_LESSON } from './scenario-term.ts';

/** They are on the class's first roster. */
export const DEVICE_STUDENTS = [
  'One Device',
  'Unknown Only',
  'Homework Only',
  'Flagged Ticket',
  'Flagged Unfinished',
  'Flagged Quiz',
  'Flagged Lesson',
  'Flagged Earlier',
  'Flagged Proven',
  'Settled Plain',
  'Settled Chosen',
  'Settled Reopened',
  'Paired New',
  'Paired Worked',
  'Paired Tries',
  'Paired Unknown',
  'Paired Proof',
  'Paired Mastery',
  'Split Mastery',
  'Approved Phone',
  'Approved Laptop',
  'Link Mine',
  'Link Elsewhere',
  'Link Foreign',
  'Link Unopened',
  'Link Replaced',
  'Moved From',
  'Moved To',
  'Moved New',
  'Discarded Work',
  'Declared Namesake',
  'Early Namesake',
  'Merged Tries',
  'Typing Error',
  'Many Devices',
  'Private Windows',
  'Signed Out',
  'Dropped Name',
  'Left Class',
  'Left Returned',
  'Noted Proven',
  'Noted Typed',
  'Overdue Plain',
  'Overdue Partial',
  'Overdue Extended',
  'Open Worksheet',
  'Open Unknown',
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

/** The tokens of each student's worksheets and attempts, under keys such as `phone homework_15`. An attempt has a room. */
type Work = Record<string, Record<string, { readonly token: string; readonly room?: string }>>;

export interface MarkedClass {
  readonly code: string;
  readonly devices: Devices;
  readonly work: Work;
}

const at = (day: number, hour: number, minute = 0) => Date.UTC(2026, 0, day, hour, minute);

export const QUESTIONS = { kind: 'questions', concepts: ['choosing'], count: 2 };
export const HALF = 'rw';
export const ALL = 'r';
const NONE = 'w';
const WEEKLY_QUIZZES = 8;

const STEPS = [
  { kind: 'arrive' },
  { kind: 'vote', question: RICH_QUESTION },
  { kind: 'vote', question: RICH_QUESTION },
  { kind: 'ticket', concepts: ['promising'] },
  { kind: 'end' },
].map((step) => ({ ...step, minutes: null }));

export const rosterEntryOf = (name: string) => ({ name, id: name.toLowerCase().replace(' ', '.'), email: null });

/** A student's device. Its token is noted in `devices`, where a later visit finds it. */
function deviceOf(recording: Recording, { code, devices, work }: MarkedClass, name: string, label: string) {
  const who = `${name.replace(' ', '')}-${label}`;
  const client: Client = { ...clientsOf(recording, who)[who], token: devices[name]?.[label] ?? tokenOf(who) };
  const { send, token } = client;
  const { home } = clientsOf(recording, 'home');
  const enter = async () => (await send('enterClass', { code, token })).class;

  /** Returns whether the class knew this device already. */
  function introduce(): boolean {
    const isKnown = devices[name]?.[label] !== undefined;
    (devices[name] ??= {})[label] = token;
    return isKnown;
  }

  async function attend(): Promise<void> {
    if (!introduce()) await send('attend', { code, name, token });
    await enter();
  }

  async function vote(): Promise<void> {
    await client.study('vote', { discussion: (await enter()).discussion?.number, option: 'b' });
  }

  /** `pattern` is repeated until `count` questions are answered, or else all. */
  async function takeTicket(pattern: string, count?: number): Promise<void> {
    await attend();
    const ticket = ticketOf(recording, client, code);
    await ticket.answer(''.padEnd(count ?? (await ticket.read()).size, pattern));
  }

  /** A new device types its name, and its token is that of its first work too. */
  async function begin(request: 'beginWorksheet' | 'attempt', assignment: number, fields: object = {}) {
    const caller = introduce() ? { as: token, token: tokenOf(`${who}-${assignment}`) } : { name, token };
    // A connection that has begun much work has to queue, which never ends while the clock stands still.
    await home.send('hang up');
    const answer = await home.send(request, { code, assignment, ...caller, ...fields });
    const begun = { token: caller.token, ...(request === 'attempt' && { room: answer.code }) };
    (work[name] ??= {})[`${label} homework_${assignment}`] = begun;
    return begun;
  }

  async function openHomework(assignment: number) {
    const sheet = await begin('beginWorksheet', assignment);
    const onSheet = (command?: object) => home.send('worksheet', { code, assignment, ...sheet, command });
    return { send: onSheet, ...quizOf(recording, onSheet, async () => (await onSheet()).worksheet.quiz) };
  }

  async function doHomework(assignment: number, pattern: string, count = QUESTIONS.count) {
    const sheet = await openHomework(assignment);
    await sheet.answer(''.padEnd(count, pattern));
    return sheet;
  }

  /** Answers the first letter of `SCENE_LESSON`. */
  async function playLesson(assignment: number, then: 'gives up' | 'finishes' | 'stops'): Promise<void> {
    const attempt = await begin('attempt', assignment, { role: 'A1' });
    await client.enter(attempt.room, attempt.token);
    await client.wait(2000);
    await client.answer(PROMISE);
    await client.wait(1000);
    if (then === 'finishes') await finishScene(client);
    if (then === 'gives up') await client.act('dawn', { within: 500 });
    await client.wait();
    await send('hang up');
  }

  async function pairWith(issuer: { readonly token: string }): Promise<void> {
    introduce();
    const { pin } = await home.send('offerPin', { code, token: issuer.token });
    await home.send('pair', { code, token, pin });
  }

  const declareNamesake = () => home.send('namesake', { code, token });
  const signOut = () => home.send('dropName', { code, token });
  return {
    ...client,
    attend,
    vote,
    takeTicket,
    openHomework,
    doHomework,
    playLesson,
    pairWith,
    declareNamesake,
    signOut,
  };
}

/** The instructor's requests, and the students' devices. */
export function castOf(recording: Recording, marked: MarkedClass, instructor = 'teacher') {
  const { code, devices } = marked;
  const { [instructor]: teacher, home } = clientsOf(recording, instructor, 'home');
  const desk = async () => (await teacher.send('enterClass', { code, token: teacher.token })).class;
  const device = (name: string, label: string) => deviceOf(recording, marked, name, label);
  const recordOf = async (name: string) => (await teacher.send('records', {})).records.find((one) => one.name === name);

  async function onRecord(name: string, type: string, fields: object = {}): Promise<void> {
    await teacher.send('records', { command: { type, record: (await recordOf(name)).record, ...fields } });
  }

  /** The pseudonym of the student's first device with this trust. */
  async function pseudonymOf(name: string, trust: 'known' | 'unknown'): Promise<string> {
    return (await recordOf(name)).devices.find((one) => one.trust === trust).who;
  }

  async function approve(name: string, trust: 'known' | 'unknown'): Promise<void> {
    await teacher.send('records', { command: { type: 'approve', who: await pseudonymOf(name, trust) } });
  }

  /** Clears each of the student's flags, and may choose the last try in each cell. */
  async function settle(name: string, choosesLast: boolean): Promise<void> {
    const { conflicts } = (await teacher.send('gradebook', {})).gradebook.rows.find((row) => row.name === name);
    for (const [column, { entries }] of Object.entries(conflicts)) {
      const seen = entries.map(({ who }) => who);
      await onRecord(name, 'settle', { column, seen, ...(choosesLast && { counts: seen.at(-1) }) });
    }
  }

  async function noteLink(name: string, label = 'link'): Promise<string> {
    const { record } = await recordOf(name);
    const { link } = (await teacher.send('links', {})).links.find((one) => one.record === record);
    (devices[name] ??= {})[label] = link;
    return link;
  }

  async function signIn(name: string, answer: object = {}): Promise<void> {
    await home.send('signIn', { code, link: await noteLink(name), ...answer });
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
  const records = { recordOf, onRecord, pseudonymOf, approve, settle, adjust, extend, noteLink };
  return { marked, teacher, home, desk, assign, assignLesson, ...records, signIn, device, phone, laptop, link };
}

export type Cast = ReturnType<typeof castOf>;
type Device = ReturnType<typeof deviceOf>;

/** These students take the first ticket and the first quiz on both devices. Only their laptops do the second quiz. */
const REPEATERS = [
  'Settled Plain',
  'Settled Chosen',
  'Settled Reopened',
  'Paired Tries',
  'Approved Laptop',
  'Moved From',
  'Moved New',
  'Discarded Work',
  'Declared Namesake',
];

/** These have no device but their personal link, unless their story adds one. */
const BY_LINK = ['Flagged Proven', 'Paired Proof', 'Link Replaced', 'Noted Proven'];

/** Names that aren't on the roster, which Merged Tries and Typing Error have typed. Only the first is merged. */
const ALIAS = 'Merged Alias';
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

async function takeTickets(tries: readonly (readonly [Device, pattern: string])[]): Promise<void> {
  for (const [device, pattern] of tries) {
    await device.takeTicket(pattern);
    await device.send('hang up');
  }
}

async function endMeeting({ teacher }: Cast): Promise<void> {
  await teacher.wait(60_000);
  await teacher.teach('go', { from: 3, to: 4 });
}

/** Two tries are said to be a namesake's, and the third is paired with the phone, which has only voted. */
async function privateWindows({ device, phone }: Cast): Promise<void> {
  const name = 'Private Windows';
  for (const [label, pattern] of Object.entries({ window1: NONE, window2: HALF, window3: ALL })) {
    const window = device(name, label);
    await takeTickets([[window, pattern]]);
    await (pattern === ALL ? window.pairWith(phone(name)) : window.declareNamesake());
  }
}

async function firstMeeting(cast: Cast): Promise<void> {
  const { phone, laptop, link } = cast;
  const staysAway = /^(Outage|Sealed|Homework|Dropped|Typing) /;
  const withoutTicket = ['Unknown Only', 'Flagged Unfinished', 'Paired New', 'Paired Worked', 'Private Windows'];
  const byName = DEVICE_STUDENTS.filter((name) => !BY_LINK.includes(name) && !staysAway.test(name));
  const onLaptop = ['Unknown Only', 'Flagged Ticket', 'Flagged Unfinished', 'Paired New', 'Paired Worked', ALIAS];
  for (const name of BY_LINK) await cast.signIn(name);
  await reachTicket(cast, 'Devices', [...BY_LINK.map(link), ...byName.map(phone)]);
  await laptop('Paired New').pairWith(phone('Paired New'));
  await laptop('Early Namesake').attend();
  await laptop('Early Namesake').declareNamesake();
  await phone('Flagged Unfinished').takeTicket(ALL, 2);
  await phone('Flagged Unfinished').send('hang up');
  await takeTickets([
    ...BY_LINK.map((name) => [link(name), HALF] as const),
    ...byName.filter((name) => !withoutTicket.includes(name)).map((name) => [phone(name), HALF] as const),
    ...[...REPEATERS, ...onLaptop, 'Early Namesake'].map((name) => [laptop(name), ALL] as const),
  ]);
  await laptop('Paired Worked').pairWith(phone('Paired Worked'));
  await privateWindows(cast);
  await endMeeting(cast);
}

/** Nobody looks at these students' cells. The laptop of Flagged Earlier does the quiz before her phone does. */
async function unsettledWork({ phone, laptop, link }: Cast, [first, second]: readonly number[]): Promise<void> {
  for (const name of ['One Device', 'Homework Only', 'Flagged Quiz', TYPO]) await phone(name).doHomework(first, HALF);
  for (const name of ['Unknown Only', 'Flagged Quiz', 'Flagged Earlier', 'Early Namesake'])
    await laptop(name).doHomework(first, ALL);
  await phone('Flagged Earlier').doHomework(first, HALF);
  await link('Flagged Proven').doHomework(first, HALF);
  for (const quiz of [first, second]) await laptop('Flagged Proven').doHomework(quiz, ALL);
}

/** A third device of Settled Reopened raises the flag again. The laptop of Moved From goes to Moved To, who has tries of her own. */
async function repeatedWork(cast: Cast, [first, second]: readonly number[]): Promise<void> {
  const { device, phone, laptop, recordOf, onRecord, pseudonymOf, settle } = cast;
  for (const name of REPEATERS) {
    await phone(name).doHomework(first, HALF);
    for (const quiz of [first, second]) await laptop(name).doHomework(quiz, ALL);
  }
  await settle('Settled Plain', false);
  for (const name of ['Settled Chosen', 'Settled Reopened']) await settle(name, true);
  await device('Settled Reopened', 'tablet').doHomework(first, NONE);
  await laptop('Paired Tries').pairWith(phone('Paired Tries'));
  await cast.approve('Approved Laptop', 'unknown');
  await laptop('Declared Namesake').declareNamesake();

  await phone('Moved To').doHomework(first, NONE);
  const takeLaptop = async (name: string, type: string, fields: object = {}) =>
    onRecord(name, type, { who: await pseudonymOf(name, 'unknown'), ...fields });
  await takeLaptop('Moved From', 'move-work', { to: (await recordOf('Moved To')).record });
  await takeLaptop('Moved New', 'move-work');
  await takeLaptop('Discarded Work', 'discard-work');
}

async function pairs({ device, laptop, link }: Cast, [first]: readonly number[]): Promise<void> {
  await laptop('Paired Proof').pairWith(link('Paired Proof'));
  for (const name of ['Paired New', 'Paired Proof', 'Paired Unknown']) await laptop(name).doHomework(first, ALL);
  await device('Paired Unknown', 'tablet').pairWith(laptop('Paired Unknown'));
}

/** Link Mine opens her link on her phone, which gains proof, and Link Elsewhere in another browser. Link Foreign disowns the phone. */
async function proof(cast: Cast, [first, second]: readonly number[]): Promise<void> {
  const { marked, phone, link, signIn, noteLink } = cast;
  const asked = ['Link Mine', 'Link Elsewhere', 'Link Foreign'];
  for (const name of ['Approved Phone', 'Link Unopened', ...asked]) await phone(name).doHomework(first, HALF);
  await cast.approve('Approved Phone', 'known');
  await signIn('Link Mine', { mine: true, token: phone('Link Mine').token });
  await signIn('Link Elsewhere', { mine: true });
  await signIn('Link Foreign', { mine: false });
  for (const name of [...asked, 'Link Replaced']) await link(name).doHomework(second, ALL);
  await link('Link Foreign').doHomework(first, ALL);
  await noteLink('Link Unopened');
  marked.devices['Link Replaced']['replaced link'] = link('Link Replaced').token;
  await cast.onRecord('Link Replaced', 'replace-link');
  await noteLink('Link Replaced');
}

async function merge({ teacher, phone, laptop, recordOf }: Cast, [first]: readonly number[]): Promise<void> {
  await phone('Merged Tries').doHomework(first, HALF);
  await laptop(ALIAS).doHomework(first, ALL);
  const command = {
    type: 'merge',
    from: (await recordOf(ALIAS)).record,
    into: (await recordOf('Merged Tries')).record,
  };
  await teacher.send('records', { command });
}

/** A student with proof and one without each get an override with a note, a note alone, an excuse and an uploaded mark. */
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

/** Signing out makes the server forget only a device that has done nothing. Left Returned then types her name on a laptop. */
async function departures({ phone, laptop }: Cast, [first, second]: readonly number[]): Promise<void> {
  for (const name of ['Signed Out', 'Left Class', 'Left Returned']) await phone(name).doHomework(first, HALF);
  await phone('Dropped Name').openHomework(first);
  for (const name of ['Signed Out', 'Dropped Name']) await phone(name).signOut();
  for (const device of ['Left Class', 'Left Returned'].map(phone)) {
    await device.attend();
    await device.study('leave');
    await device.send('hang up');
  }
  await laptop('Left Returned').doHomework(second, ALL);
}

async function homework(cast: Cast, deadline: number): Promise<void> {
  const { teacher, device, phone, laptop, assign } = cast;
  const quizzes = [];
  for (let n = 1; n <= WEEKLY_QUIZZES; n += 1) quizzes.push(await assign(`Quiz ${n}`, QUESTIONS, deadline));
  for (const part of [unsettledWork, repeatedWork, pairs, proof, merge, instructorsMarks, departures])
    await part(cast, quizzes);
  for (const [i, quiz] of quizzes.entries()) await device('Many Devices', `session${i + 1}`).doHomework(quiz, ALL);

  const mastery = await assign('Mastery', MASTERY_TASK, deadline);
  await phone('Paired Mastery').doHomework(mastery, ALL, 1);
  await laptop('Paired Mastery').doHomework(mastery, ALL, MASTERY_TASK.count);
  await laptop('Paired Mastery').pairWith(phone('Paired Mastery'));
  await phone('Split Mastery').doHomework(mastery, ALL, MASTERY_TASK.count - 1);
  await laptop('Split Mastery').doHomework(mastery, ALL, 1);

  const lesson = await cast.assignLesson('Lesson', deadline);
  await phone('Flagged Lesson').playLesson(lesson, 'gives up');
  await laptop('Flagged Lesson').playLesson(lesson, 'finishes');
  await teacher.teach('set-assignment', { assignment: quizzes[0], open: false, until: deadline });
}

/** Two students are new, after the first quiz has closed: one is added to the roster, and the other only types a name. */
async function secondMeeting(cast: Cast): Promise<void> {
  const { teacher, phone } = cast;
  await teacher.send('roster', { students: [rosterEntryOf('Added Late')], only: false, mode: 'add' });
  const late = [SECOND_WEEKS_STUDENT, 'Added Late', 'Unlisted Late'].map(phone);
  await reachTicket(cast, 'Latecomers', late);
  await takeTickets(late.map((one) => [one, ALL] as const));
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

/** Unknown laptops answer after the deadline. One has answered a question in time, and one's student has an extension. */
async function overdueWork({ teacher, laptop, assign, extend }: Cast, deadline: number): Promise<void> {
  const overdue = await assign('Overdue', QUESTIONS, at(6, 8, 1));
  await extend('Overdue Extended', overdue, deadline);
  const partial = await laptop('Overdue Partial').doHomework(overdue, ALL, 1);
  await teacher.wait(60_000);
  await partial.answer(ALL);
  for (const name of ['Overdue Plain', 'Overdue Extended']) await laptop(name).doHomework(overdue, ALL);
}

/** Work without a deadline that is under way when the server stops. Each worksheet has one answer, and its next question on screen. */
async function openWork({ phone, laptop, assign, assignLesson }: Cast): Promise<void> {
  const quiz = await assign('Open quiz', { ...QUESTIONS, count: 3 }, null);
  for (const device of [phone('Open Worksheet'), laptop('Open Unknown')]) {
    const sheet = await device.doHomework(quiz, ALL, 1);
    await sheet.send({ type: 'pose' });
  }
  await phone('Open Lesson').playLesson(await assignLesson('Open lesson', null), 'stops');
}

/** One student uses the time that the outage has added. No later outage touches the rest of this visit's work. */
async function afterOutages(recording: Recording, marked: MarkedClass, deadline: number): Promise<void> {
  const cast = castOf(recording, marked);
  const { assignment } = (await cast.desk()).assignments.find(({ title }) => title === 'Moved');
  await cast.phone('Outage Moved').doHomework(assignment, ALL);
  await overdueWork(cast, deadline);
  await openWork(cast);
}

/** The server is off before each of these visits. */
export const VISITS_AFTER_OUTAGES = [
  { start: at(5, 12), play: betweenOutages },
  { start: at(6, 8), play: afterOutages },
];
