/**
 * npx tsx test/compat/record.ts COMMIT
 *
 * Exports a released commit, runs the scenario on that commit's own server, and writes releases/COMMIT/. For a
 * release that is already recorded, it only writes supplement.json.
 */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { Worker } from 'node:worker_threads';
import type { sheetsCsv } from '../../client/dashboard/lessons/sheets-csv.ts';
import type { configFrom } from '../../server/config.ts';
import type { backUp } from '../../server/store/backup.ts';
import type { openDatabase } from '../../server/store/open-postgres.ts';
import type { sqliteStore } from '../../server/store/sqlite-store.ts';
import type { Store } from '../../shared/host/base/store.ts';
import type { builtInLessons, lessonWith } from '../../shared/lessons/built-in.ts';
import type { settingsOf } from '../../shared/lessons/settings-of.ts';
import type { startServer } from '../support/live-server.ts';
import { PATIENCE_MS } from '../support/patience.ts';
import { newCluster } from '../support/postgres.ts';
import { commandsIn } from './commands.ts';
import { Driver, FIRST_VISIT, RETURN_VISIT, SEED } from './driver.ts';
import { answerIn, exportsOf, type ExportCode } from './exports.ts';
import type { Recording, Reply } from './recording.ts';
import { SCENE_LESSON } from './scenario-term.ts';
import { CUSTOM_LESSON, firstVisit, returnVisit } from './scenario.ts';
import { kindOf, parseLines, RELEASES_FOLDER, type Manifest, type Step, type Supplement } from './transcript.ts';

/** The modules that the recorder takes from a release, under every path that they have had. */
const MODULES = [
  ...['test/support/live-server.ts', 'server/config.ts', 'shared/wire/wire.ts', 'shared/wire/schemas.ts'],
  ...['server/store/sqlite.ts', 'server/store/sqlite-store.ts', 'server/store/backup.ts'],
  ...['server/store/open-postgres.ts', 'client/lessons/progress.svelte.ts', 'shared/game/record.ts'],
  ...['shared/class/acts.ts', 'shared/class/acts-spreadsheet.ts'],
  ...['client/desk/sessions/csv.ts', 'client/dashboard/sessions/acts-csv.ts'],
  ...['client/desk/lessons/attempts-csv.ts', 'client/dashboard/lessons/attempts-csv.ts'],
  ...['client/dashboard/results/grade-rows.ts', 'client/dashboard/results/grade-files.ts'],
  ...['client/desk/lessons/sheets-csv.ts', 'client/dashboard/lessons/sheets-csv.ts', 'shared/lessons/ladder.ts'],
  ...['shared/protocols.ts', 'shared/judge/judge.ts', 'shared/lessons/built-in.ts', 'shared/lessons/settings-of.ts'],
  ...['shared/puzzles/puzzles.ts', 'client/dashboard/term/gradebook-files.ts', 'shared/course/course.ts'],
];
/** Scripts that only npm itself runs. */
const NPM_HOOKS = ['prepack', 'prepare'];
const PAGE_LISTS = ['shared/wire/page-addresses.ts', 'server/app.ts'];

/** A valid value for each environment variable. They are only parsed; nothing connects to these addresses. */
const SAMPLE_VARIABLES: Readonly<Record<string, string>> = {
  PORT: '8080',
  HOST: '127.0.0.1',
  BASE: '/paxos',
  DATA: ':memory:',
  DATABASE_URL: 'postgresql://armies@db.example.org/armies',
  ORIGINS: 'https://example.org, https://example.net',
  TRUST_PROXY: 'loopback',
  METRICS: 'all',
  LOG_LEVEL: 'debug',
  LIMITS: '{"members":10}',
  CLASS_PASSWORD: 'example',
};

/** Room and class codes, sessions, tokens, links and letter ids. */
const RANDOM_ID = /"([A-Z0-9]{6})"|"(?:session|token|link)":"([^"]+)"|"(?:id|letter)":"([0-9a-z]{12})"/g;

/** The parts of a Valibot schema that lead to the types of commands. */
interface Schema {
  readonly entries: { readonly command?: Schema; readonly type: { literal?: string; options?: string[] } };
  readonly options: readonly Schema[];
  readonly getter?: () => Schema;
  readonly wrapped?: Schema;
}

type Method = (...args: unknown[]) => void;

interface ReleaseCode extends ExportCode {
  readonly WIRE_VERSION: number;
  readonly REQUESTS: Readonly<Record<string, Schema>>;
  readonly startServer: typeof startServer;
  readonly configFrom: typeof configFrom;
  readonly sqliteStore: typeof sqliteStore;
  readonly sheetsCsv?: typeof sheetsCsv;
  readonly loadAllProtocols?: () => Promise<void>;
  readonly OUTLINES?: readonly { readonly id: string }[];
  readonly partOf: (named: { protocol: string }, part: 'hosting') => { readonly move: Schema };
  readonly builtInLessons?: typeof builtInLessons;
  readonly lessonWith: (id: string) => NonNullable<ReturnType<typeof lessonWith>>;
  readonly settingsOf: typeof settingsOf;
  readonly shortestSolution: (puzzle: string) => readonly string[];
  readonly ITEMS?: readonly { readonly kind: string; readonly id: string }[];
  readonly LADDER: readonly { readonly id: string }[];
  readonly LESSONS?: readonly { readonly id: string }[];
  readonly backUp?: typeof backUp;
  readonly openDatabase?: typeof openDatabase;
  readonly progress: Record<'note' | 'showed' | 'practised', Method> & Partial<Record<'finish' | 'answered', Method>>;
}

const [, , commit] = process.argv;
if (commit === undefined) throw new Error('Usage: npx tsx test/compat/record.ts COMMIT');
const root = path.join(import.meta.dirname, '../..');
const scratch = fs.mkdtempSync(path.join(tmpdir(), 'three-armies-release-'));
const output = path.join(scratch, 'output');
const source = path.join(scratch, 'source');
const existing = (files: readonly string[]) => files.map((file) => path.join(source, file)).filter(fs.existsSync);
const storage = new Map<string, string>();
const seenIds = new Set<string>();
const postMessage = Reflect.get(Worker.prototype, 'postMessage');

async function loadRelease(name: string): Promise<ReleaseCode> {
  fs.mkdirSync(source);
  execFileSync('git', ['archive', '--output', `${source}.tar`, name], { cwd: root });
  execFileSync('tar', ['-xf', `${source}.tar`, '-C', source]);
  fs.symlinkSync(path.join(root, 'node_modules'), path.join(source, 'node_modules'));
  // Just enough of a browser and of Svelte for the page's export and progress modules.
  const browser = {
    navigator: { language: 'en' },
    document: { documentElement: { dataset: {} } },
    localStorage: { getItem: (key: string) => storage.get(key) ?? null, setItem: storage.set.bind(storage) },
    addEventListener: () => undefined,
    $state: Object.assign((value: unknown) => value, { raw: (value: unknown) => value }),
  };
  for (const [key, value] of Object.entries(browser)) Object.defineProperty(globalThis, key, { value });
  const modules = existing(MODULES).map((file) => import(pathToFileURL(file).href) as Promise<object>);
  const code = Object.assign({}, ...(await Promise.all(modules))) as Record<string, unknown>;
  const release = { actRows: code['actsOf'], ...code } as ReleaseCode;
  await release.loadAllProtocols?.();
  return release;
}

function requestsOf({ REQUESTS, OUTLINES = [], partOf }: ReleaseCode): string[] {
  const kindsIn = (name: string, schema: Schema) =>
    (schema.getter?.() ?? schema.wrapped ?? schema).options
      .flatMap(({ entries: { type } }) => type.options ?? [type.literal])
      .map((type) => `${name} ${type}`);
  const requests = Object.entries(REQUESTS).flatMap(
    ([
      name,
      {
        entries: { command },
      },
    ]) => (command ? kindsIn(name, command) : [name]),
  );
  const moves = OUTLINES.flatMap(({ id }) => kindsIn('act', partOf({ protocol: id }, 'hosting').move));
  return [...new Set([...requests, ...moves])];
}

/** Drops the views and fields that are the same as in the previous step. */
function changedViews({ views = {} }: Step, previous: Step | undefined): Step['views'] {
  const changed: Step['views'] = {};
  for (const [who, byCode] of Object.entries(views)) {
    for (const [code, view] of Object.entries(byCode)) {
      for (const [field, value] of Object.entries(view)) {
        if (isDeepStrictEqual(value, previous?.views?.[who]?.[code]?.[field])) continue;
        ((changed[who] ??= {})[code] ??= {})[field] = value;
      }
    }
  }
  return changed;
}

/** Returns the ids that the server generated in this step, as opposed to those that it was sent or had sent before. */
function newIds({ payload = null, ...received }: Step): string[] {
  const idsIn = (value: unknown) =>
    [...JSON.stringify(value).replaceAll('\\"', '"').matchAll(RANDOM_ID)].map((match) => match.slice(1).join(''));
  for (const id of idsIn(payload)) seenIds.add(id);
  return idsIn(received).filter((id) => !seenIds.has(id) && seenIds.add(id));
}

function transcriptOf(steps: readonly Step[]): string {
  const compact = (key: string, value: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    if (['frames', 'views', 'ids'].includes(key) && Object.keys(value).length === 0) return undefined;
    // Built-in lessons may be rewritten at any time, so only their ids are recorded.
    if (!('title' in value && 'id' in value)) return value;
    return value.id === CUSTOM_LESSON.id || value.id === SCENE_LESSON.id ? value : { id: value.id };
  };
  const lines = steps.map((step, i) => ({ ...step, views: changedViews(step, steps[i - 1]), ids: newIds(step) }));
  return lines.map((line) => `${JSON.stringify(line, compact)}\n`).join('');
}

/** Starts the release's server on the store, plays one part of the scenario, and writes its transcript. */
async function record<Result>(
  code: ReleaseCode,
  { file, start, store }: { file: string; start: number; store: Store },
  play: (recording: Recording) => Promise<Result>,
): Promise<{ steps: readonly Step[]; result: Result }> {
  const driver = new Driver(start, code.WIRE_VERSION);
  const { clock, wallTime } = driver;
  // The PostgreSQL store takes no clock as an argument.
  Date.now = wallTime;
  // Nor can the judge be replaced in every release, so each message to its thread is tracked until the reply.
  Worker.prototype.postMessage = function (message) {
    void driver.track(once(this, 'message'));
    postMessage.call(this, message);
  };
  const firstReleaseOptions = { calendar: wallTime, newSeed: () => SEED };
  const options = { clock, wallTime, ids: { seed: () => SEED }, store: driver.tracked(store) };
  const server = await code.startServer({ ...options, ...firstReleaseOptions });
  driver.origin = server.origin;
  const steps: Step[] = [];
  try {
    const result = await play({
      wireVersion: code.WIRE_VERSION,
      lessonSettings: (id) => code.settingsOf(code.lessonWith(id), false),
      solution: code.shortestSolution,
      offers: (kind) => requestsOf(code).includes(kind),
      lastLetter: (who) => {
        const logs = steps.map((step) => [step.who === who && step.answer, step.frames?.[who]]);
        return [...JSON.stringify(logs).matchAll(/"letter":(?:\{"id":)?"(\w+)"/g)].at(-1)?.[1] ?? '';
      },
      perform: async (action, refusal) => {
        const step = await driver.perform(action);
        steps.push(step);
        const answer = (step.answer ?? {}) as Reply & { readonly ok?: boolean };
        if ((answer.ok === false ? answer.code : undefined) === refusal) return answer;
        throw new Error(`Unexpected answer to "${kindOf(action)}" in step ${steps.length}: ${JSON.stringify(answer)}`);
      },
    });
    fs.writeFileSync(path.join(output, file), transcriptOf(steps));
    return { steps, result };
  } finally {
    // The server stops first, as it would in an upgrade.
    await server.close();
    driver.close();
    Worker.prototype.postMessage = postMessage;
  }
}

/** Sends every call to both stores, so that one pair of transcripts describes both databases. */
function mirrored(first: Store, second: Store): Store {
  const call = (store: Store, name: string, args: unknown[]) =>
    (store[name as keyof Store] as (...args: unknown[]) => Promise<unknown>)(...args);
  const both =
    (name: string) =>
    async (...args: unknown[]) =>
      (await Promise.all([call(first, name, args), call(second, name, args)]))[0];
  return Object.fromEntries(Object.keys(first).map((name) => [name, both(name)])) as unknown as Store;
}

async function recordFirstVisit(code: ReleaseCode, sqlite: Store) {
  const play = async (store: Store) =>
    (await record(code, { file: 'first-visit.jsonl', start: FIRST_VISIT, store }, firstVisit)).result;
  if (!code.openDatabase) return play(sqlite);
  const cluster = await newCluster(path.join(scratch, 'postgres'));
  try {
    const postgres = await code.openDatabase(cluster.address, console, { databaseMs: PATIENCE_MS });
    if (typeof postgres === 'string') throw new Error(postgres);
    const stored = await play(mirrored(sqlite, postgres));
    const dump = execFileSync('pg_dump', ['--inserts', '--no-owner', cluster.address], { encoding: 'utf8' });
    // Comments name the machine's PostgreSQL build, and only psql understands backslash commands.
    fs.writeFileSync(path.join(output, 'postgres.sql'), dump.replaceAll(/^(--.*|\\.*|SET .*_timeout .*|)\n/gm, ''));
    return stored;
  } finally {
    cluster.stop();
  }
}

function manifestOf(code: ReleaseCode, returned: readonly Step[]): Manifest {
  const variables: Record<string, string> = {};
  const sample = (_env: object, name: string) => {
    if (SAMPLE_VARIABLES[name] === undefined) throw new Error(`Add ${name} to SAMPLE_VARIABLES.`);
    return (variables[name] = SAMPLE_VARIABLES[name]);
  };
  code.configFrom(new Proxy({}, { get: sample }), source);

  const game = { reached: 2, goals: 2, broken: [], stopped: null, at: FIRST_VISIT };
  code.progress.note({ ...game, lesson: 'crossing', session: 'first-game' });
  code.progress.note({ ...game, lesson: 'red-army', session: 'second-game', reached: 1, broken: ['G1'], stopped: 4 });
  code.progress.showed(['G1', 'O4']);
  code.progress.practised('prepare', true);
  for (const { kind, id } of code.ITEMS ?? []) {
    if (kind !== 'lesson') code.progress.finish?.(id, kind === 'puzzle' ? { fewest: 7 } : { best: 3, goals: 4 });
  }
  code.progress.answered?.('choosing', false);
  code.progress.answered?.('choosing', true);

  const [pageList = ''] = existing(PAGE_LISTS);
  return {
    wireVersion: code.WIRE_VERSION,
    requests: requestsOf(code),
    pages: fs.readFileSync(pageList, 'utf8').match(/(?<=^ {2}')\/.*(?=',$)/gm) ?? [],
    variables,
    limits: code.configFrom({}, source).limits,
    exports: exportsOf(code, returned),
    progress: storage.get('progress') ?? '',
  };
}

async function supplementOf(code: ReleaseCode, returned: readonly Step[]): Promise<Supplement> {
  const read = (file: string) => fs.readFileSync(path.join(source, file), 'utf8');
  const { scripts } = JSON.parse(read('package.json')) as { scripts: object };
  const explore = (args: string) =>
    execFileSync(process.execPath, ['--import=tsx', 'tools/explore.ts', ...args.split(' ')], {
      cwd: source,
      encoding: 'utf8',
    });
  const slips = read('tools/explore.ts').includes('--slip') ? ['--numbers 2 --slip O1'] : [];
  return {
    scripts: Object.keys(scripts).filter((name) => !NPM_HOOKS.includes(name)),
    benchmarks: fs.readdirSync(path.join(source, 'bench')).flatMap((file) => /^.*(?=\.ts$)/.exec(file) ?? []),
    lessons: (code.builtInLessons?.() ?? code.LESSONS ?? code.LADDER).map(({ id }) => id),
    ...(code.ITEMS && { course: code.ITEMS.map(({ id }) => id), commands: await commandsIn(source) }),
    explored: Object.fromEntries(slips.map((args) => [args, explore(args)])),
    sheets: code.sheetsCsv?.(answerIn(returned, 'sheets').sheets) ?? null,
  };
}

async function recordVisits(code: ReleaseCode, folder: string): Promise<void> {
  const storeIn = (folder: string) => code.sqliteStore(path.join(folder, 'three-armies.db'), () => Date.now());
  const [data, copy] = [path.join(output, 'sqlite'), path.join(scratch, 'copy')];
  const stored = await recordFirstVisit(code, storeIn(data));

  // Everything else works on a copy, so the data folder stays as the server left it.
  fs.cpSync(data, copy, { recursive: true });
  const failure = await code.backUp?.(copy, path.join(output, 'backup.db'));
  if (failure) throw new Error(failure);
  const visit = { file: 'return-visit.jsonl', start: RETURN_VISIT, store: storeIn(copy) };
  const { steps } = await record(code, visit, (recording) => returnVisit(recording, stored));
  fs.writeFileSync(path.join(output, 'manifest.json'), `${JSON.stringify(manifestOf(code, steps), null, 2)}\n`);
  fs.cpSync(output, folder, { recursive: true });
}

try {
  const code = await loadRelease(commit);
  const folder = path.join(RELEASES_FOLDER, commit);
  if (!fs.existsSync(folder)) await recordVisits(code, folder);
  const returned = parseLines(fs.readFileSync(path.join(folder, 'return-visit.jsonl'), 'utf8')) as Step[];
  const supplement = await supplementOf(code, returned);
  fs.writeFileSync(path.join(folder, 'supplement.json'), `${JSON.stringify(supplement, null, 2)}\n`);
  console.log(`Recorded ${path.relative(root, folder)}`);
} finally {
  fs.rmSync(scratch, { recursive: true, force: true });
}
