/**
 * npm run --silent bench -- term [STUDENTS] [WEEKS]
 *
 * Takes a simulated class through a term under the default limits, and measures what it costs to open a class and to
 * keep its dashboard up to date. Prints tables, then one line of JSON. docs/benchmarks.md explains the figures.
 */
import { constants, createDeflateRaw } from 'node:zlib';
import { COMPRESSION } from '../server/socket/batching-websocket.ts';
import { loadAllProtocols } from '../shared/protocols.ts';
import type { Message } from './support/in-process-server.ts';
import { SimulatedTerm } from './support/simulated-term.ts';

const STUDENTS = Number(process.argv[2] ?? 400);
const WEEKS = Number(process.argv[3] ?? 15);
/** The other classes shrink with the term's. */
const scaled = (students: number): number => Math.max(1, Math.round((students * STUDENTS) / 400));
/** Part of any game: a move came just after the game ended or the messenger arrived, or a seat was still being stored. */
const RACES = ['act after-end', 'act no-messenger', 'enter moved'];

/** CPU milliseconds to open a class at the end of a meeting, and after its homework once the next has been prepared. */
interface Opening {
  readonly atEnd: number;
  readonly prepared: number;
}

const rounded = (number: number): number => Number(number.toFixed(2));
const sum = (numbers: Iterable<number>): number => [...numbers].reduce((all, one) => all + one, 0);
const megabytes = (bytes: number): number => rounded(bytes / 1e6);
const ratio = (large: Opening, small: Opening): Opening => ({
  atEnd: rounded(large.atEnd / small.atEnd),
  prepared: rounded(large.prepared / small.prepared),
});

async function teachWeeks(students: number, weeks: number) {
  const term = new SimulatedTerm(students, 'coarse');
  const openings: Opening[] = [];
  await term.open();
  for (let week = 1; week <= weeks; week += 1) {
    const began = performance.now();
    await term.meet();
    const atEnd = await term.timeOpening();
    await term.doHomework();
    await term.nextWeek();
    const prepared = await term.timeOpening();
    openings.push({ atEnd, prepared });
    console.log(
      `${students} students, week ${week}: log ${megabytes(await term.logSize())} MB,`,
      `opens in ${rounded(atEnd)} ms at the end and ${rounded(prepared)} ms when prepared`,
      `(simulated in ${Math.round((performance.now() - began) / 1000)} s)`,
    );
  }
  const [first, last] = [openings[0], openings.at(-1)];
  if (first === undefined || last === undefined) throw new Error('A term has at least one week.');
  return { term, first, last };
}

/** The bytes of these messages by kind, before compression and as the server's WebSocket sends them. */
async function bytesOf(messages: readonly Message[]) {
  const deflate = createDeflateRaw({ ...COMPRESSION.zlibDeflateOptions, windowBits: COMPRESSION.serverMaxWindowBits });
  let deflated = 0;
  deflate.on('data', ({ length }: Buffer) => (deflated += length));
  const framed = (bytes: number): number => bytes + (bytes < 126 ? 2 : bytes < 2 ** 16 ? 4 : 10);
  const kinds = new Map<string, { json: number; sent: number }>();
  for (const { name, isFrame, text } of messages) {
    // RFC 7692 leaves out the last four bytes of each flush.
    deflated = -4;
    if (isFrame) {
      deflate.write(text);
      await new Promise<void>((resolve) => deflate.flush(constants.Z_SYNC_FLUSH, resolve));
    }
    const kind = name === 'patch' ? (/^42\["patch",\{"number":\d+,"room"/.test(text) ? 'room' : 'class') : name;
    const { json = 0, sent = 0 } = kinds.get(kind) ?? {};
    const bytes = Buffer.byteLength(text);
    kinds.set(kind, { json: json + bytes, sent: sent + framed(isFrame ? deflated : bytes) });
  }
  return kinds;
}

async function watchMeeting(students: number): ReturnType<typeof bytesOf> {
  const term = new SimulatedTerm(students, 'fine');
  await term.open();
  await term.meet();
  return bytesOf(term.desk.received);
}

/** The students who have a mark for every meeting and every homework. */
async function fullRows(term: SimulatedTerm): Promise<number> {
  await term.openDashboard();
  const { columns, rows } = (await term.desk.ask('gradebook', {})).gradebook;
  if (columns.length !== 2 * WEEKS || rows.length !== STUDENTS) return 0;
  return rows.filter(({ marks }) => marks.every((mark) => mark !== null && mark.participation > 0)).length;
}

if (![STUDENTS, WEEKS].every((number) => Number.isInteger(number) && number >= 1)) {
  console.error('The numbers of students and weeks must be whole numbers from 1: npm run --silent bench -- term 40 3');
  process.exit(2);
}

await loadAllProtocols();
const received = await watchMeeting(scaled(200));
console.table(
  Object.fromEntries(
    [...received].map(([kind, { json, sent }]) => [
      kind,
      { 'MB of JSON': megabytes(json), 'MB sent': megabytes(sent) },
    ]),
  ),
);
const large = (await teachWeeks(scaled(300), 1)).last;
const small = (await teachWeeks(scaled(30), 1)).last;
const { term, first, last } = await teachWeeks(STUDENTS, WEEKS);
const full = await fullRows(term);
const [byStudents, byMeetings] = [ratio(large, small), ratio(last, first)];
console.table({ byStudents, byMeetings });
const { refusals } = term.server;
if (refusals.size > 0) console.table(Object.fromEntries(refusals));
const races = sum(RACES.map((race) => refusals.get(race) ?? 0));
console.log(
  JSON.stringify({
    students: STUDENTS,
    weeks: WEEKS,
    fullRows: full,
    refused: sum(refusals.values()) - races,
    races,
    openByStudents: Math.max(byStudents.atEnd, byStudents.prepared),
    openByMeetings: Math.max(byMeetings.atEnd, byMeetings.prepared),
    dashboardMB: megabytes(sum([...received.values()].map(({ sent }) => sent))),
    dashboardJsonMB: megabytes(sum([...received.values()].map(({ json }) => json))),
    classJsonMB: megabytes(sum(['enterClass', 'class'].map((kind) => received.get(kind)?.json ?? 0))),
  }),
);
process.exit(full === STUDENTS ? 0 : 1);
