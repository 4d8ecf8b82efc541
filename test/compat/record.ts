/**
 * node test/compat/record.ts COMMIT
 *
 * Exports the newest release's commit, runs the scenario on that commit's own server, and writes releases/COMMIT/.
 */
import { execFileSync } from 'node:child_process';
import * as fs from 'node:fs';
import path from 'node:path';
import type { Store } from '#shared/host/base/store.ts';
import { PATIENCE_MS } from '../support/patience.ts';
import { newCluster } from '../support/postgres.ts';
import { SANDBOX_IF_POSSIBLE } from '../support/programs/sandbox.ts';
import { commandsIn, gradedIn } from './commands.ts';
import { FIRST_VISIT, RETURN_VISIT } from './driver.ts';
import { exportsOf } from './exports.ts';
import { CAMPUS_VARIABLES, HOME } from './provider.ts';
import { linksOf } from './record-links.ts';
import { OWN_STEPS } from './scenario-course.ts';
import { CAMPAIGN_BRIEFING } from './scenario-mastery.ts';
import { REASON_STEPS } from './scenario-reasons.ts';
import { PICTURE, RICH_STEPS } from './scenario-sections.ts';
import { BATTLE_STEPS } from './scenario-series.ts';
import { SET_STEP } from './scenario-sets.ts';
import { SCENE_LESSON } from './scenario-term.ts';
import { firstVisit, returnVisit } from './scenario.ts';
import { RELEASES_FOLDER, type Manifest, type Step, type Supplement } from './transcript.ts';
import {
  loadRelease,
  output,
  record,
  requestsOf,
  root,
  scratch,
  source,
  storage,
  type ReleaseCode,
} from './release.ts';

/** Scripts that only npm itself runs. */
const NPM_HOOKS = ['prepack', 'prepare'];

/** A valid value for each environment variable. They are only parsed; nothing connects to these addresses. */
const SAMPLE_VARIABLES: Readonly<Record<string, string>> = {
  PORT: '8080',
  HOST: '127.0.0.1',
  BASE: '/paxos',
  PUBLIC_URL: `${HOME}/paxos`,
  DATA: ':memory:',
  DATABASE_URL: 'postgresql://armies@db.example.org/armies',
  ORIGINS: 'https://example.org, https://example.net',
  TRUST_PROXY: 'loopback',
  METRICS: 'all',
  LOG_LEVEL: 'debug',
  LIMITS: '{"members":10}',
  CLASS_PASSWORD: 'example',
  THREE_ARMIES_IMAGE: '1',
  ...CAMPUS_VARIABLES,
  OIDC_REDIRECT_URI: `${HOME}/paxos/sign-in`,
  OIDC_INSTRUCTORS: 'lecturer@example.edu, @staff.example.edu, groups=faculty',
};

const [, , commit] = process.argv;
if (commit === undefined) throw new Error('Usage: node test/compat/record.ts COMMIT');

const readSource = (file: string) => fs.readFileSync(path.join(source, file), 'utf8');
const write = (file: string, text: string) => fs.writeFileSync(path.join(output, file), text);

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
  const cluster = await newCluster(path.join(scratch, 'postgres'));
  try {
    const postgres = await code.openPostgres(cluster.address, console, { databaseMs: PATIENCE_MS });
    if (typeof postgres === 'string') throw new Error(postgres);
    const stored = await play(mirrored(sqlite, postgres));
    const options = { encoding: 'utf8', maxBuffer: Infinity } as const;
    const dump = execFileSync('pg_dump', ['--inserts', '--no-owner', cluster.address], options);
    // Comments name the machine's PostgreSQL build, and only psql understands backslash commands.
    write('postgres.sql', dump.replaceAll(/^(--.*|\\.*|SET .*_timeout .*|)\n/gm, ''));
    return stored;
  } finally {
    cluster.stop();
  }
}

function manifestOf(code: ReleaseCode, exports: Manifest['exports']): Manifest {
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
  const stars = { solved: true, par: false, unaided: true };
  for (const { kind, id } of code.COURSE_ITEMS) {
    if (kind !== 'lesson') code.progress.finish(id, kind === 'puzzle' ? { fewest: 7, stars } : { best: 3, goals: 4 });
  }
  code.progress.answered('choosing', false);
  code.progress.answered('choosing', true);
  code.progress.finish('raft-workshop', { stars });
  code.progress.answered('committing', false);

  return {
    wireVersion: code.WIRE_VERSION,
    requests: requestsOf(code),
    pages: readSource('shared/wire/page-addresses.ts').match(/(?<=^ {2}')\/.*(?=',$)/gm) ?? [],
    variables,
    limits: code.configFrom({}, source).limits,
    exports,
    progress: storage.get('progress') ?? '',
  };
}

async function supplementOf(code: ReleaseCode): Promise<Supplement> {
  const { scripts } = JSON.parse(readSource('package.json')) as { scripts: object };
  const slip = '--numbers 2 --slip O1';
  const explore = ['tools/run.mjs', 'tools/explore.ts', ...slip.split(' ')];
  return {
    scripts: Object.keys(scripts).filter((name) => !NPM_HOOKS.includes(name)),
    benchmarks: fs.readdirSync(path.join(source, 'tools/bench')).flatMap((file) => /^.*(?=\.ts$)/.exec(file) ?? []),
    lessons: code.builtInLessons(code.PROTOCOLS).map(({ id }) => id),
    course: code.COURSE_ITEMS.map(({ id }) => id),
    commands: await commandsIn(source),
    stages: Object.fromEntries(code.LAB_ROLES.map(({ name, areas }) => [name, Object.keys(areas)])),
    graded: gradedIn(source, scratch, SANDBOX_IF_POSSIBLE),
    explored: { [slip]: execFileSync(process.execPath, explore, { cwd: source, encoding: 'utf8' }) },
  };
}

/** The first class's material, with the later classes' meetings that have a calendar day, and homework that has `inARow`. */
function materialIn(returned: readonly Step[]): object {
  const [first, ...later] = returned.flatMap((step) => (step.request === 'material' ? step.answer.material : []));
  const dated = later.flatMap(({ meetings }) => meetings).filter(({ dates }) => dates?.some(({ day }) => day));
  const mastered = later.flatMap(({ homework }) => homework).filter(({ task }) => task?.inARow);
  return { ...first, meetings: [...first.meetings, ...dated], homework: [...first.homework, ...mastered] };
}

async function recordRelease(code: ReleaseCode): Promise<void> {
  const storeIn = (folder: string) => code.sqliteStore(path.join(folder, 'three-armies.db'), () => Date.now());
  const data = path.join(output, 'sqlite');
  const copy = path.join(scratch, 'copy');
  const stored = await recordFirstVisit(code, storeIn(data));

  // Everything else works on a copy, so the data folder stays as the server left it.
  fs.cpSync(data, copy, { recursive: true });
  const failure = await code.backUp(copy, path.join(output, 'backup.db'));
  if (failure) throw new Error(failure);
  const visit = { file: 'return-visit.jsonl', start: RETURN_VISIT, store: storeIn(copy) };
  const { steps } = await record(code, visit, (recording) => returnVisit(recording, stored));
  // The return visit finishes games, so the files are exported from another copy.
  const unvisited = path.join(scratch, 'unvisited');
  fs.cpSync(data, unvisited, { recursive: true });
  const exporting = { file: null, start: RETURN_VISIT, store: storeIn(unvisited) };
  const { result: files } = await record(code, exporting, ({ perform }) => exportsOf(code, steps, perform));
  write('manifest.json', `${JSON.stringify(manifestOf(code, files), null, 2)}\n`);
  write('supplement.json', `${JSON.stringify(await supplementOf(code), null, 2)}\n`);
  write('progress-file.json', code.progress.text());

  const pictures = { [PICTURE.id]: PICTURE.data };
  const added = [...RICH_STEPS, ...BATTLE_STEPS, SET_STEP, CAMPAIGN_BRIEFING, ...REASON_STEPS];
  const agenda = { protocol: 'paxos', steps: OWN_STEPS.toSpliced(-1, 0, ...added), lessons: [SCENE_LESSON] };
  write('plan-file.json', code.writeAgendaFile(agenda, pictures));
  write('class-file.json', code.writeClassFile({ material: code.inLocalTime(materialIn(steps)), pictures }));
  write('links.json', `${JSON.stringify(linksOf(code, steps))}\n`);
  // Under this name, no linter or formatter touches it.
  write('bot.ts.txt', readSource('examples/bot.ts'));
}

try {
  const folder = path.join(RELEASES_FOLDER, commit);
  if (fs.existsSync(folder)) throw new Error(`${commit} has been recorded already.`);
  await recordRelease(await loadRelease(commit));
  fs.cpSync(output, folder, { recursive: true });
  console.log(`Recorded ${path.relative(root, folder)}`);
} finally {
  fs.rmSync(scratch, { recursive: true, force: true });
}
