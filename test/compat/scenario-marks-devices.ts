/**
 * The part of the marked class for students with several devices, late students and outages. Each student is named after what
 * they do. Unless it says otherwise, a phone comes first and gets half of its answers right, and a laptop gets all of them right.
 */
import { clientsOf, tokenOf, type Client, type Recording } from './recording.ts';
import { MASTERY_TASK, quizOf, ticketOf } from './scenario-mastery.ts';
import { hangUp } from './scenario-rooms.ts';
import { RICH_QUESTION } from './scenario-sections.ts';

/** They are on the class's first roster. */
export const DEVICE_STUDENTS = [
  'Waiting Homework',
  'Waiting Ticket',
  'Waiting Repeat',
  'Waiting Proven',
  'Admit Plain',
  'Admit Work',
  'Admit Device',
  'Admit Refused',
  'Joined Open',
  'Joined Kept',
  'Joined Chosen',
  'Bulk Homework',
  'Bulk Repeat',
  'Paired New',
  'Paired Worked',
  'Paired Mastery',
  'Approved Phone',
  'Link Mine',
  'Link Foreign',
  'Declared Namesake',
  'Many Devices',
  'Private Windows',
  'Later Retry',
  'Impostor Victim',
  'Outage Moved',
  'Outage Extended',
  'Outage Lapsed',
  'Sealed Answered',
  'Sealed Extended',
];
/** She is added to the roster after the first meeting. */
export const SECOND_WEEKS_STUDENT = 'Second Week';

/** The tokens of each student's devices, as in `{ 'Link Mine': { phone: '…', link: '…' } }`. */
export type Devices = Record<string, Record<string, string>>;

export interface MarkedClass {
  readonly code: string;
  readonly devices: Devices;
}

const at = (day: number, hour: number, minute = 0) => Date.UTC(2026, 0, day, hour, minute);

const QUESTIONS = { kind: 'questions', concepts: ['choosing'], count: 2 };
const HALF = 'rw';
const ALL = 'r';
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
function deviceOf(recording: Recording, { code, devices }: MarkedClass, name: string, label: string) {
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

  /** `pattern` is repeated until every question is answered. */
  async function takeTicket(pattern: string): Promise<void> {
    await attend();
    const ticket = ticketOf(recording, client, code);
    await ticket.answer(''.padEnd((await ticket.read()).size, pattern));
  }

  async function openHomework(assignment: number) {
    const caller = introduce() ? { as: token, token: tokenOf(`${who}-${assignment}`) } : { name, token };
    await home.send('beginWorksheet', { code, assignment, ...caller });
    return (command?: object) => home.send('worksheet', { code, assignment, token: caller.token, command });
  }

  async function doHomework(assignment: number, pattern: string, count = QUESTIONS.count): Promise<void> {
    const work = await openHomework(assignment);
    await quizOf(recording, work, async () => (await work()).worksheet.quiz).answer(''.padEnd(count, pattern));
  }

  async function pairWith(issuer: { readonly token: string }): Promise<void> {
    introduce();
    const { pin } = await home.send('offerPin', { code, token: issuer.token });
    await home.send('pair', { code, token, pin });
  }

  const declareNamesake = () => home.send('namesake', { code, token });
  return { ...client, attend, vote, takeTicket, openHomework, doHomework, pairWith, declareNamesake };
}

/** The instructor's requests, and the students' devices. */
function castOf(recording: Recording, marked: MarkedClass) {
  const { code, devices } = marked;
  const { teacher, home } = clientsOf(recording, 'teacher', 'home');
  const desk = async () => (await teacher.send('enterClass', { code, token: teacher.token })).class;
  const device = (name: string, label: string) => deviceOf(recording, marked, name, label);
  const recordOf = async (name: string) => (await teacher.send('records', {})).records.find((one) => one.name === name);

  async function claimsOn(name: string) {
    const { record } = await recordOf(name);
    return (await desk()).claims.filter((claim) => claim.record === record);
  }

  async function answerClaims(name: string, answer: object): Promise<void> {
    const claims = await claimsOn(name);
    if (claims.length === 0) throw new Error(`${name} has no claim.`);
    for (const { claim } of claims) await teacher.send('answerClaim', { claim, ...answer });
  }

  async function admitInBulk(...names: string[]): Promise<void> {
    const claims = [];
    for (const name of names) claims.push(...(await claimsOn(name)).map(({ claim, student }) => ({ claim, student })));
    const { admitted } = await teacher.send('admitClaims', { claims });
    if (admitted !== names.length) throw new Error(`Only ${admitted} of ${names.join(', ')} were admitted.`);
  }

  async function signIn(name: string, answer: object = {}): Promise<void> {
    const { record } = await recordOf(name);
    const { link } = (await teacher.send('links', {})).links.find((one) => one.record === record);
    await home.send('signIn', { code, link, ...answer });
    (devices[name] ??= {})['link'] = link;
  }

  /** Returns the assignment's number. */
  async function assign(title: string, task: object, until: number | null): Promise<number> {
    await teacher.teach('assign', { task, title, until });
    return (await desk()).assignments.length;
  }

  async function extend(name: string, assignment: number, until: number): Promise<void> {
    const { record } = await recordOf(name);
    const command = { type: 'adjust', record, columns: [`homework_${assignment}`], adjustment: { until } };
    await teacher.send('records', { command });
  }

  const phone = (name: string) => device(name, 'phone');
  const laptop = (name: string) => device(name, 'laptop');
  const link = (name: string) => device(name, 'link');
  const instructor = { teacher, desk, recordOf, answerClaims, admitInBulk, assign, extend };
  return { ...instructor, signIn, device, phone, laptop, link };
}

type Cast = ReturnType<typeof castOf>;
type Device = ReturnType<typeof deviceOf>;

/** These students take the first ticket and the first quiz on both devices. */
const REPEATERS = DEVICE_STUDENTS.filter((name) => /^(Admit|Joined) /.test(name));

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

/** Two tries are disowned, and the third is paired with the phone, which has only voted. */
async function privateWindows({ device, phone }: Cast): Promise<void> {
  const name = 'Private Windows';
  for (const [label, pattern] of Object.entries({ window1: NONE, window2: HALF, window3: ALL })) {
    const window = device(name, label);
    await takeTickets([[window, pattern]]);
    await (pattern === ALL ? window.pairWith(phone(name)) : window.declareNamesake());
  }
}

/** The laptop joins without proof, and repeats the ticket. The instructor chooses its try. */
async function settledConflict({ phone, laptop, admitInBulk, answerClaims }: Cast): Promise<void> {
  const name = 'Later Retry';
  await laptop(name).attend();
  await admitInBulk(name);
  await takeTickets([
    [phone(name), HALF],
    [laptop(name), ALL],
  ]);
  await answerClaims(name, { admit: true });
}

async function firstMeeting(cast: Cast): Promise<void> {
  const { phone, laptop, link } = cast;
  const proven = 'Waiting Proven';
  const withoutTicket = ['Paired New', 'Paired Worked', 'Private Windows', 'Later Retry'];
  const byName = DEVICE_STUDENTS.filter((name) => name !== proven && !/^(Outage|Sealed) /.test(name));
  await cast.signIn(proven);
  await reachTicket(cast, 'Devices', [link(proven), ...byName.map(phone)]);
  await laptop('Paired New').pairWith(phone('Paired New'));
  await takeTickets([
    [link(proven), HALF],
    ...byName.filter((name) => !withoutTicket.includes(name)).map((name) => [phone(name), HALF] as const),
    ...[...REPEATERS, 'Waiting Ticket', 'Paired New', 'Paired Worked', 'Declared Namesake'].map(
      (name) => [laptop(name), ALL] as const,
    ),
  ]);
  await laptop('Paired Worked').pairWith(phone('Paired Worked'));
  await laptop('Declared Namesake').declareNamesake();
  await privateWindows(cast);
  await settledConflict(cast);
  await endMeeting(cast);
}

async function workThatWaits({ phone, laptop, link }: Cast, [first, second]: readonly number[]): Promise<void> {
  await laptop('Waiting Homework').doHomework(first, ALL);
  await phone('Waiting Repeat').doHomework(first, HALF);
  await laptop('Waiting Repeat').doHomework(first, ALL);
  await link('Waiting Proven').doHomework(first, HALF);
  for (const quiz of [first, second]) await laptop('Waiting Proven').doHomework(quiz, ALL);
}

/** Only the laptops do the second quiz. */
async function answeredClaims(cast: Cast, [first, second]: readonly number[]): Promise<void> {
  const { phone, laptop, answerClaims } = cast;
  for (const name of REPEATERS) {
    await phone(name).doHomework(first, HALF);
    for (const quiz of [first, second]) await laptop(name).doHomework(quiz, ALL);
    if (name.startsWith('Joined')) await laptop(name).pairWith(phone(name));
  }
  await answerClaims('Admit Plain', { admit: true });
  await answerClaims('Admit Work', { admit: true, instead: 'work' });
  await answerClaims('Admit Device', { admit: true, instead: 'device' });
  await answerClaims('Admit Refused', { admit: false });
  await answerClaims('Joined Kept', { admit: false });
  await answerClaims('Joined Chosen', { admit: true });
}

/** After the join, one student's phone repeats what the laptop has done. This time the first try has the lower mark. */
async function bulkJoin({ phone, laptop, admitInBulk }: Cast, [first]: readonly number[]): Promise<void> {
  await laptop('Bulk Homework').doHomework(first, ALL);
  await laptop('Bulk Repeat').doHomework(first, HALF);
  await admitInBulk('Bulk Homework', 'Bulk Repeat');
  await phone('Bulk Repeat').doHomework(first, ALL);
}

async function proof(cast: Cast, [first, second]: readonly number[]): Promise<void> {
  const { teacher, phone, link, recordOf, signIn } = cast;
  for (const name of ['Approved Phone', 'Link Mine', 'Link Foreign']) await phone(name).doHomework(first, HALF);
  const [who] = (await recordOf('Approved Phone')).unapproved;
  await teacher.send('records', { command: { type: 'approve', who } });
  await signIn('Link Mine', { mine: true });
  await signIn('Link Foreign', { mine: false });
  for (const name of ['Link Mine', 'Link Foreign']) await link(name).doHomework(second, ALL);
}

async function homework(cast: Cast, deadline: number): Promise<void> {
  const { teacher, device, phone, laptop, assign } = cast;
  const quizzes = [];
  for (let n = 1; n <= WEEKLY_QUIZZES; n += 1) quizzes.push(await assign(`Quiz ${n}`, QUESTIONS, deadline));
  for (const part of [workThatWaits, answeredClaims, bulkJoin, proof]) await part(cast, quizzes);
  for (const name of ['Paired New', 'Declared Namesake']) await laptop(name).doHomework(quizzes[0], ALL);

  for (const [i, quiz] of quizzes.entries()) await device('Many Devices', `session${i + 1}`).doHomework(quiz, ALL);
  await cast.answerClaims('Many Devices', { admit: true });

  const mastery = await assign('Mastery', MASTERY_TASK, deadline);
  await phone('Paired Mastery').doHomework(mastery, ALL, 1);
  await laptop('Paired Mastery').doHomework(mastery, ALL, MASTERY_TASK.count);
  await laptop('Paired Mastery').pairWith(phone('Paired Mastery'));
  await teacher.teach('set-assignment', { assignment: quizzes[0], open: false, until: deadline });
}

/** Two students are new, after the first quiz has closed: one is added to the roster, and the other only types a name. */
async function secondMeeting(cast: Cast): Promise<void> {
  const { teacher, device, phone, laptop } = cast;
  await teacher.send('roster', { students: [rosterEntryOf('Added Late')], only: false, mode: 'add' });
  const late = [SECOND_WEEKS_STUDENT, 'Added Late', 'Unlisted Late'].map(phone);
  await reachTicket(cast, 'Latecomers', [...late, phone('Later Retry'), phone('Impostor Victim')]);
  await takeTickets([
    ...late.map((one) => [one, ALL] as const),
    [phone('Later Retry'), NONE],
    [laptop('Later Retry'), ALL],
    [phone('Impostor Victim'), ALL],
    [device('Impostor Victim', 'impostor'), NONE],
  ]);
  await cast.answerClaims('Impostor Victim', { admit: false });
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
  const work = await phone('Sealed Answered').openHomework(sealed);
  const { current } = (await work({ type: 'pose' })).worksheet.quiz;
  await work({ type: 'pick', question: current.id, option: 'b' });
  await teacher.wait(60_000);
  await extend('Sealed Extended', sealed, deadline);
}

/** One student uses the time that the outage has added. */
async function afterOutages(recording: Recording, marked: MarkedClass): Promise<void> {
  const { desk, phone } = castOf(recording, marked);
  const { assignment } = (await desk()).assignments.find(({ title }) => title === 'Moved');
  await phone('Outage Moved').doHomework(assignment, ALL);
}

/** The server is off before each of these visits. */
export const VISITS_AFTER_OUTAGES = [
  { start: at(5, 12), play: betweenOutages },
  { start: at(6, 8), play: afterOutages },
];
