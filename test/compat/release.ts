/** Runs the code of a released commit, for the recorders. A process can load only one release. */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { Worker } from 'node:worker_threads';
import type { noteClassStarted, rememberAccount } from '../../client/platform/net/campus-account.ts';
import type { saveLines } from '../../client/replay/library/saved-lines.ts';
import type { anonymise } from '../../client/replay/library/share/anonymise.ts';
import type { lastingLinkTo } from '../../client/replay/library/share/lasting-link.ts';
import type { sheetsCsv } from '../../client/compat/dashboard/sheets-csv.ts';
import type { configFrom } from '../../server/config.ts';
import type { backUp } from '../../server/store/backup.ts';
import type { openPostgres } from '../../server/store/open-postgres.ts';
import type { sqliteStore } from '../../server/store/sqlite-store.ts';
import type { recordOfLine, sideLineOf } from '../../shared/engine/replay/side-line.ts';
import type { Role } from '../../shared/learning/lab/role.ts';
import type { applyReaderAction } from '../../shared/protocols/paxos/replay/play-on.ts';
import type { Store } from '../../shared/host/base/store.ts';
import type { startServer } from '../support/live-server.ts';
import { Driver, SEED } from './driver.ts';
import type { ExportCode, Bound } from './exports.ts';
import { CAMPUS_VARIABLES } from './provider.ts';
import { ANY_ANSWER, type Recording, type Reply, type SeenEvent } from './recording.ts';
import { SCENE_LESSON } from './scenario-term.ts';
import { CUSTOM_LESSON } from './scenario.ts';
import { kindOf, REMOVED, type Step } from './transcript.ts';
import type { Protocols } from '../../shared/full-protocol.ts';
import { protocolIn, type Named } from '../../shared/engine/game/protocol-id.ts';
import type { Lesson } from '../../shared/learning/lessons/lesson.ts';
import type { RoomSettings } from '../../shared/engine/room/settings.ts';

/** The modules that the recorder takes from a release, under every path that they have had. */
const MODULES = [
  'test/support/live-server.ts',
  'server/config.ts',
  'shared/wire/wire.ts',
  'shared/wire/schemas.ts',
  'server/store/sqlite.ts',
  'server/store/sqlite-store.ts',
  'server/store/backup.ts',
  'server/store/open-postgres.ts',
  'client/lessons/progress.svelte.ts',
  'shared/game/record.ts',
  'shared/class/acts.ts',
  'shared/class/acts-spreadsheet.ts',
  'client/desk/sessions/csv.ts',
  'client/dashboard/sessions/acts-csv.ts',
  'client/desk/lessons/attempts-csv.ts',
  'client/dashboard/lessons/attempts-csv.ts',
  ...['grade-files', 'column-details', 'students'].map((file) => `client/dashboard/gradebook/${file}.ts`),
  'client/dashboard/results/grade-rows.ts',
  'client/dashboard/gradebook/best-attempts.ts',
  'shared/class/gradebook.ts',
  'client/dashboard/results/grade-files.ts',
  'client/dashboard/term/gradebook-files.ts',
  'client/desk/lessons/sheets-csv.ts',
  'client/dashboard/lessons/sheets-csv.ts',
  'shared/lessons/ladder.ts',
  'client/compat/dashboard/sheets-csv.ts',
  'server/compat/api.ts',
  'shared/protocols.ts',
  'shared/judge/judge.ts',
  'shared/lessons/built-in.ts',
  'shared/lessons/settings-of.ts',
  'shared/registry.ts',
  'shared/puzzles/puzzles.ts',
  'shared/course/course.ts',
  'shared/class/plan-file.ts',
  'shared/class/marks/acts-spreadsheet.ts',
  'shared/class/marks/gradebook.ts',
  'shared/engine/game/record.ts',
  'shared/engine/judge/judge.ts',
  'shared/protocols/registry.ts',
  ...['lessons/built-in', 'lessons/settings-of', 'puzzles/puzzles', 'course/course'].map(
    (file) => `shared/learning/${file}.ts`,
  ),
  'shared/class/material/class-file.ts',
  'client/class/meetings/dates.ts',
  'client/learning/progress/progress.svelte.ts',
  'client/class/dashboard/games/acts-csv.ts',
  ...['attempts-csv', 'best-attempts', 'grade-files', 'column-details', 'students'].map(
    (file) => `client/class/dashboard/gradebook/${file}.ts`,
  ),
  ...['share/lasting-link', 'share/anonymise', 'saved-lines'].map((file) => `client/replay/library/${file}.ts`),
  'shared/engine/replay/side-line.ts',
  'shared/protocols/paxos/replay/play-on.ts',
  'client/platform/net/campus-account.ts',
  'shared/protocols/labs.ts',
  'shared/class/agenda-file.ts',
  'shared/simulation/student.ts',
  'shared/class/plan.ts',
  'shared/class/model/plan.ts',
  'shared/class/model/agenda.ts',
  'shared/class/assignments.ts',
  'shared/class/state/assignments.ts',
];

/** The recorders call each export by the name that it first had. These have been renamed since. */
const RENAMED = {
  csvOf: 'actRowsCsv',
  writePlan: 'writeAgendaFile',
  ROLES: 'LAB_ROLES',
  ITEMS: 'COURSE_ITEMS',
  linkTo: 'lastingLinkTo',
  playOn: 'applyReaderAction',
  noteStarted: 'noteClassStarted',
  openDatabase: 'openPostgres',
  lessonWith: 'findBuiltInLesson',
  settingsOf: 'lessonRoomSettings',
  fetchDetails: 'fetchDetailColumns',
  byAlias: 'indexByAlias',
};

/** Room and class codes, sessions, tokens, links, the secrets of a sign-in, and letter ids. */
const RANDOM_ID =
  /"([A-Z0-9]{6})"|"(?:session|token|link|url|flow|response|proof)":"([^"]+)"|"(?:id|letter)":"([0-9a-z]{12})"/g;

/** The parts of a Valibot schema that lead to the types of commands. */
interface Schema {
  readonly entries: { readonly command?: Schema; readonly type: { literal?: string; options?: string[] } };
  readonly options: readonly Schema[];
  readonly getter?: () => Schema;
  readonly wrapped?: Schema;
}

type Method = (...args: unknown[]) => void;

export interface ReleaseCode extends ExportCode {
  readonly WIRE_VERSION: number;
  readonly REQUESTS: Readonly<Record<string, Schema>>;
  readonly startServer: typeof startServer;
  readonly configFrom: typeof configFrom;
  readonly sqliteStore: typeof sqliteStore;
  readonly sheetsCsv?: Bound<typeof sheetsCsv>;
  readonly loadAllProtocols?: () => Promise<void>;
  readonly OUTLINES?: readonly { readonly id: string }[];
  readonly partOf: (named: { protocol: string }, part: 'hosting') => { readonly move: Schema };
  readonly builtInLessons?: () => readonly Lesson[];
  readonly lessonWith: (id: string) => Lesson;
  readonly settingsOf: (lesson: Lesson, own: boolean) => RoomSettings;
  readonly shortestSolution: (puzzle: string) => readonly string[];
  readonly ITEMS?: readonly { readonly kind: string; readonly id: string }[];
  readonly LADDER: readonly { readonly id: string }[];
  readonly LESSONS?: readonly { readonly id: string }[];
  readonly writePlan?: (plan: object, pictures: object) => string;
  readonly writeClassFile?: (file: object) => string;
  readonly inLocalTime: (material: object) => object;
  readonly PROTOCOLS: Protocols;
  readonly ROLES: readonly Role[];
  readonly linkTo?: typeof lastingLinkTo;
  readonly anonymise: typeof anonymise;
  readonly playOn: typeof applyReaderAction;
  readonly sideLineOf: typeof sideLineOf;
  readonly recordOfLine: typeof recordOfLine;
  readonly saveLines: typeof saveLines;
  readonly rememberAccount: typeof rememberAccount;
  readonly noteStarted: typeof noteClassStarted;
  readonly backUp?: typeof backUp;
  readonly openDatabase?: typeof openPostgres;
  readonly progress: Record<'note' | 'showed' | 'practised', Method> &
    Partial<Record<'finish' | 'answered', Method>> & { readonly text: () => string };
}

export const root = path.join(import.meta.dirname, '../..');
export const scratch = fs.mkdtempSync(path.join(tmpdir(), 'three-armies-release-'));
export const output = path.join(scratch, 'output');
export const source = path.join(scratch, 'source');
export const existing = (files: readonly string[]) =>
  files.map((file) => path.join(source, file)).filter(fs.existsSync);
export const storage = new Map<string, string>();
const seenIds = new Set<string>();
const postMessage = Reflect.get(Worker.prototype, 'postMessage');

/** Since protocols are passed in, these take one more argument than in the earlier releases. */
function withProtocolsBound(code: Record<string, unknown>): object {
  const protocols = code['PROTOCOLS'] as Protocols | undefined;
  if (protocols === undefined) return {};
  // These include the protocols that no room plays.
  const taught = code['ALL_PROTOCOLS'] ?? protocols;
  const call = (name: string, ...args: unknown[]) => (code[name] as (...all: unknown[]) => unknown)(...args);
  return {
    REQUESTS: call('allSchemas' in code ? 'allSchemas' : 'requestSchemas', taught),
    OUTLINES: protocols.map(({ outline }) => outline),
    partOf: (named: Named) => protocolIn(protocols, named).hosting,
    builtInLessons: () => call('builtInLessons', protocols),
    lessonWith: (id: string) => call('lessonWith', protocols, id),
    settingsOf: (lesson: Named, own: boolean) => call('settingsOf', protocolIn(protocols, lesson), lesson, own),
    shortestSolution: (id: string) => call('shortestSolution', taught, id),
    fetchDetails: call.bind(null, 'fetchDetails', taught),
    ...Object.fromEntries(['readRecord', 'csvOf', 'sheetsCsv'].map((name) => [name, call.bind(null, name, protocols)])),
  };
}

export async function loadRelease(name: string): Promise<ReleaseCode> {
  for (const folder of [source, output]) fs.mkdirSync(folder);
  execFileSync('git', ['archive', '--output', `${source}.tar`, name], { cwd: root });
  execFileSync('tar', ['-xf', `${source}.tar`, '-C', source]);
  fs.symlinkSync(path.join(root, 'node_modules'), path.join(source, 'node_modules'));
  // Just enough of a browser and of Svelte for the page's export and progress modules.
  const browser = {
    navigator: { language: 'en' },
    location: { search: '' },
    document: { documentElement: { dataset: {} } },
    localStorage: { getItem: (key: string) => storage.get(key) ?? null, setItem: storage.set.bind(storage) },
    addEventListener: () => undefined,
    $state: Object.assign((value: unknown) => value, { raw: (value: unknown) => value }),
  };
  for (const [key, value] of Object.entries(browser)) Object.defineProperty(globalThis, key, { value });
  const modules = existing(MODULES).map((file) => import(pathToFileURL(file).href) as Promise<object>);
  const code = Object.assign({}, ...(await Promise.all(modules))) as Record<string, unknown>;
  for (const [first, latest] of Object.entries(RENAMED)) if (latest in code) code[first] = code[latest];
  const release = { actRows: code['actsOf'], ...code, ...withProtocolsBound(code) } as ReleaseCode;
  await release.loadAllProtocols?.();
  return release;
}

export function requestsOf({ REQUESTS, OUTLINES = [], partOf }: ReleaseCode): string[] {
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
      const before = previous?.views?.[who]?.[code] ?? {};
      for (const field of Object.keys({ ...view, ...before })) {
        const value = field in view ? view[field] : REMOVED;
        if (isDeepStrictEqual(value, before[field])) continue;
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
    const isLesson = 'id' in value && 'title' in value && value.title instanceof Object;
    if (!isLesson) return value;
    return value.id === CUSTOM_LESSON.id || value.id === SCENE_LESSON.id ? value : { id: value.id };
  };
  const lines = steps.map((step, i) => ({ ...step, views: changedViews(step, steps[i - 1]), ids: newIds(step) }));
  return lines.map((line) => `${JSON.stringify(line, compact)}\n`).join('');
}

function latestLog(steps: readonly Step[], who: string): readonly SeenEvent[] {
  const frames = steps.flatMap((step) => {
    const answered = step.who === who ? (step.answer as { log?: object } | undefined)?.log : null;
    return [answered ?? [], ...(step.frames?.[who]?.['log'] ?? [])].flat();
  }) as { session: string; events: SeenEvent[] }[];
  return frames.filter(({ session }) => session === frames.at(-1)?.session).flatMap(({ events }) => events);
}

/** Starts the release's server on the store, plays one part of the scenario, and writes its transcript. */
export async function record<Result>(
  code: ReleaseCode,
  { file, start, store }: { file: string | null; start: number; store: Store },
  play: (recording: Recording, driver: Driver) => Promise<Result>,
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
  const signIn = (await driver.offerSignIn()) ? code.configFrom(CAMPUS_VARIABLES, source).signIn : undefined;
  const server = await code.startServer({ ...options, signIn, ...firstReleaseOptions });
  driver.origin = server.origin;
  const steps: Step[] = [];
  try {
    const result = await play(
      {
        wireVersion: code.WIRE_VERSION,
        lessonSettings: (id) => code.settingsOf(code.lessonWith(id), false),
        solution: code.shortestSolution,
        rightOption: (question) => protocolIn(code.PROTOCOLS, {}).questions.solve(question),
        offers: (kind) => requestsOf(code).includes(kind),
        lastLetter: (who) => {
          const logs = steps.map((step) => [step.who === who && step.answer, step.frames?.[who]]);
          return [...JSON.stringify(logs).matchAll(/"letter":(?:\{"id":)?"([\w.]+)"/g)].at(-1)?.[1] ?? '';
        },
        seen: (who, type) => latestLog(steps, who).filter((event) => event.type === type),
        perform: async (action, refusal) => {
          const step = await driver.perform(action);
          steps.push(step);
          const answer = (step.answer ?? {}) as Reply & { readonly ok?: boolean };
          if (refusal === ANY_ANSWER || (answer.ok === false ? answer.code : undefined) === refusal) return answer;
          throw new Error(
            `Unexpected answer to "${kindOf(action)}" in step ${steps.length}: ${JSON.stringify(answer)}`,
          );
        },
      },
      driver,
    );
    if (file !== null) fs.writeFileSync(path.join(output, file), transcriptOf(steps));
    return { steps, result };
  } finally {
    // The server stops first, as it would in an upgrade.
    await server.close();
    driver.close();
    Worker.prototype.postMessage = postMessage;
  }
}
