/**
 * npm run --silent bench -- term [STUDENTS] [WEEKS]
 *
 * Takes a simulated class through a term under the default limits, and measures what it costs to open a class, to keep its
 * dashboard up to date, and to open the dashboard's weekly tabs at the end. Prints tables, then one line of JSON.
 *
 * Each meeting has ten new pictures of 480 kB, and is held for each of four sections. The server restarts in between, and the
 * benchmark fails unless every student ends with all of their marks. Each time to open is the best of eleven.
 */
import { databaseFileIn } from '#server/store/open-data-folder.ts';
import { sqliteStore } from '#server/store/sqlite-store.ts';
import type { ServerStore } from '#shared/host/base/store.ts';
import type { FrozenClass } from './support/frozen-class.ts';
import type { Message } from './support/in-process-server.ts';
import { SimulatedTerm } from './support/simulated-term.ts';
import { report, type Targets } from './support/targets.ts';
import { temporaryFolders } from './support/temporary-folders.ts';
import { measureTabs } from './support/weekly-tabs.ts';

const TARGETS: Targets = {
  refused: { most: 0, about: 'Refused requests, apart from races such as a move just after dawn.' },
  openByStudents: { most: 12, about: 'CPU time to open a class of 300, relative to one of 30.' },
  openByMeetings: { most: 2, about: 'The same after the last meeting, relative to after the first.' },
  dashboardMB: {
    most: 20,
    about: 'Data sent to the dashboard in a meeting of 200. That is a thirtieth of a line of 2 Mbit/s.',
  },
  'tabs.*.coldMs': {
    most: 1000,
    about: 'Until Meetings, Students and Marks have their data, just after the class was loaded.',
  },
  'tabs.*.sentKB': { most: 500, about: 'The data that each of them receives, as it is sent.' },
  'tabs.*.waitMs': { most: 100, about: 'The longest that another client’s request waits meanwhile, as a move would.' },
};

const STUDENTS = Number(process.argv[2] ?? 400);
const WEEKS = Number(process.argv[3] ?? 15);
const SECTIONS = Math.min(4, STUDENTS);
/** The other classes meet as a whole, and shrink with the term's. */
const scaled = (students: number): number => Math.max(1, Math.round((students * STUDENTS) / 400));
/**
 * Part of any game: a move came just after the game ended, the messenger arrived, the general was raided or the officer turned,
 * or a seat was still being stored.
 */
const RACES = [
  'act after-end',
  'act no-messenger',
  'act seat-down',
  'act not-your-act',
  'enter moved',
  // Unlike the page, a simulated student doesn't count down the wait after a wrong answer, and asks until it is over.
  'worksheet too-fast',
];

const OPENINGS = 11;

/** A class at the end of a meeting, and after its homework once the next meeting has been prepared. */
interface Week {
  readonly atEnd: FrozenClass;
  readonly prepared: FrozenClass;
}

const rounded = (number: number): number => Number(number.toFixed(2));
const sum = (numbers: Iterable<number>): number => [...numbers].reduce((all, one) => all + one, 0);
const megabytes = (bytes: number): number => rounded(bytes / 1e6);

async function teachWeeks(students: number, weeks: number, sections = 1, store?: ServerStore) {
  const term = new SimulatedTerm(students, 'coarse', sections, store);
  const frozen: Week[] = [];
  await term.open();
  for (let week = 1; week <= weeks; week += 1) {
    const began = performance.now();
    await term.meet();
    const atEnd = week === 1 || week === weeks ? await term.freeze() : null;
    await term.doHomework();
    await term.nextWeek();
    if (atEnd !== null) frozen.push({ atEnd, prepared: await term.freeze() });
    const size = megabytes(await term.logSize());
    const seconds = Math.round((performance.now() - began) / 1000);
    console.log(`${students} students, week ${week}: the log has ${size} MB (simulated in ${seconds} s)`);
  }
  const first = frozen[0];
  const last = frozen.at(-1);
  if (first === undefined || last === undefined) throw new Error('A term has at least one week.');
  return { term, first, last };
}

/** The classes take turns, so that changes in the machine's speed affect them equally. Each one's best time counts. */
async function compareOpenings(title: string, large: Week, small: Week): Promise<number> {
  const rows: Record<string, { largerMs: number; smallerMs: number; ratio: number }> = {};
  for (const when of ['atEnd', 'prepared'] as const) {
    let larger = Infinity;
    let smaller = Infinity;
    for (let i = 0; i < OPENINGS; i += 1) {
      larger = Math.min(larger, await large[when].timeOpening());
      smaller = Math.min(smaller, await small[when].timeOpening());
    }
    rows[`${title}, ${when}`] = {
      largerMs: rounded(larger),
      smallerMs: rounded(smaller),
      ratio: rounded(larger / smaller),
    };
  }
  console.table(rows);
  return Math.max(...Object.values(rows).map(({ ratio }) => ratio));
}

/** The bytes of these messages by name. */
function bytesOf(messages: readonly Message[]): ReadonlyMap<string, number> {
  const bytes = new Map<string, number>();
  for (const { name, text } of messages) bytes.set(name, (bytes.get(name) ?? 0) + Buffer.byteLength(text));
  return bytes;
}

async function watchMeeting(students: number): Promise<ReturnType<typeof bytesOf>> {
  const term = new SimulatedTerm(students, 'fine');
  await term.open();
  await term.meet();
  return bytesOf(term.received);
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

const received = await watchMeeting(scaled(200));
console.table(Object.fromEntries([...received].map(([name, bytes]) => [name, { MB: megabytes(bytes) }])));
const large = (await teachWeeks(scaled(300), 1)).last;
const small = (await teachWeeks(scaled(30), 1)).last;
const openByStudents = await compareOpenings('by students', large, small);
const folder = temporaryFolders('bench-term-')();
const store = sqliteStore(databaseFileIn(folder));
const { term, first, last } = await teachWeeks(STUDENTS, WEEKS, SECTIONS, store);
const full = await fullRows(term);
const openByMeetings = await compareOpenings('by meetings', last, first);
await term.server.host.stop();
await store.close();
const tabs = await measureTabs(folder, term.credential);
console.table(tabs);
const { refusals } = term.server;
if (refusals.size > 0) console.table(Object.fromEntries(refusals));
const races = sum(RACES.map((race) => refusals.get(race) ?? 0));
report(
  {
    students: STUDENTS,
    weeks: WEEKS,
    sections: SECTIONS,
    fullRows: full,
    refused: sum(refusals.values()) - races,
    races,
    openByStudents,
    openByMeetings,
    tabs,
    dashboardMB: megabytes(sum(received.values())),
  },
  TARGETS,
);
process.exit(full === STUDENTS ? 0 : 1);
