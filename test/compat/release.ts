/** Runs the code of a released commit, for the recorders. A process can load only one release. */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { Worker } from 'node:worker_threads';
import type { Store } from '#shared/host/base/store.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { Driver, SEED } from './driver.ts';
import { CAMPUS_VARIABLES } from './provider.ts';
import { conversationWith, type Recording } from './recording.ts';
import type * as releaseCode from './release-code.ts';
import { SCENE_LESSON } from './scenario-term.ts';
import { CUSTOM_LESSON } from './scenario.ts';
import { REMOVED, type Step } from './transcript.ts';

export type ReleaseCode = typeof releaseCode;

/** These list what the recorders import. They are copied into the release, where their paths lead to its own modules. */
const IMPORT_LISTS = ['release-code.ts', 'todays-page.ts'];

/** Room and class codes, sessions, tokens, links, the secrets of a sign-in or a launch, and letter ids. */
const RANDOM_ID =
  /"([A-Z0-9]{6})"|"(?:session|token|link|url|flow|response|proof|idToken)":"([^"]+)"|"state":"([^"]+)"(?=,"idToken")|"(?:id|letter)":"([0-9a-z]{12})"/g;

/** The parts of a Valibot schema that lead to the types of commands. */
interface Schema {
  readonly entries: { readonly command?: Schema; readonly type: { literal?: string; options?: string[] } };
  readonly options: readonly Schema[];
  readonly getter?: () => Schema;
  readonly wrapped?: Schema;
}

export const root = path.join(import.meta.dirname, '../..');
export const scratch = fs.mkdtempSync(path.join(tmpdir(), 'three-armies-release-'));
export const output = path.join(scratch, 'output');
export const source = path.join(scratch, 'source');
export const storage = new Map<string, string>();
const seenIds = new Set<string>();
const postMessage = Reflect.get(Worker.prototype, 'postMessage');

export async function loadRelease(name: string): Promise<ReleaseCode> {
  for (const folder of [source, output]) fs.mkdirSync(folder);
  execFileSync('git', ['archive', '--output', `${source}.tar`, name], { cwd: root });
  execFileSync('tar', ['-xf', `${source}.tar`, '-C', source]);
  execFileSync('npm', ['ci', '--ignore-scripts'], { cwd: source });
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
  const folder = path.join(source, 'test/compat');
  for (const file of IMPORT_LISTS) fs.cpSync(path.join(import.meta.dirname, file), path.join(folder, file));
  return (await import(pathToFileURL(path.join(folder, 'release-code.ts')).href)) as ReleaseCode;
}

/** Each request of the release, or each of its commands, as in `teach lock`. */
export function requestsOf({ requestSchemas, ALL_PROTOCOLS, PROTOCOLS }: ReleaseCode): string[] {
  const kindsIn = (name: string, schema: Schema) =>
    (schema.getter?.() ?? schema.wrapped ?? schema).options
      .flatMap(({ entries: { type } }) => type.options ?? [type.literal])
      .map((type) => `${name} ${type}`);
  const requests = Object.entries(requestSchemas(ALL_PROTOCOLS)).flatMap(([name, { entries }]) =>
    entries.command ? kindsIn(name, entries.command) : [name],
  );
  const moves = PROTOCOLS.flatMap(({ hosting }) => kindsIn('act', hosting.move));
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
  // The judge runs in a thread, so each message to it is tracked until the reply.
  Worker.prototype.postMessage = function (message) {
    void driver.track(once(this, 'message'));
    postMessage.call(this, message);
  };
  const options = { clock, wallTime, ids: { seed: () => SEED }, store: driver.tracked(store) };
  await driver.offerSignIn();
  await driver.offerLms({ store, storeRegistration: code.storeRegistration });
  const { signIn } = code.configFrom(CAMPUS_VARIABLES, source);
  const server = await code.startServer({ ...options, signIn });
  driver.origin = server.origin;
  const steps: Step[] = [];
  try {
    const result = await play(
      {
        lessonSettings: (id) => {
          const lesson = code.findBuiltInLesson(code.PROTOCOLS, id);
          return code.lessonRoomSettings(protocolIn(code.PROTOCOLS, lesson), lesson, false);
        },
        solution: (puzzle) => code.shortestSolution(code.ALL_PROTOCOLS, puzzle),
        rightOption: (question) => protocolIn(code.PROTOCOLS, {}).questions.solve(question),
        ...conversationWith(driver, steps),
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
