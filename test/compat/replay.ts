/** Replays a release's transcript against today's server and lists everything that no longer matches. */
import { onTestFinished, vi } from 'vitest';
import { configFrom } from '#server/config.ts';
import { storeRegistration } from '#server/lms/platforms.ts';
import { judgeGame } from '#shared/host/base/judge-game.ts';
import type { Store } from '#shared/host/base/store.ts';
import { WIRE_VERSION } from '#shared/wire/wire.ts';
import { startServer } from '../support/live-server.ts';
import { PATIENCE_MS } from '../support/patience.ts';
import { Driver, SEED, TICK_MS } from './driver.ts';
import { CAMPUS_VARIABLES } from './provider.ts';
import { isBefore, kindOf, parseLines, REMOVED, type Action, type Release, type Step } from './transcript.ts';
import type { Upgrade } from './upgrade-steps.ts';
import { ALL_PROTOCOLS, PROTOCOLS } from '#shared/protocols/registry.ts';
import { Situation } from '#shared/protocols/paxos/cunning/field.ts';

/** A transcript picks the options of the questions that it was asked, so new work must draw them from the same generator. */
function recordedProtocols(release: Release): typeof ALL_PROTOCOLS {
  const count = isBefore(release, '0.11.0') ? 1 : 2;
  return ALL_PROTOCOLS.map((protocol) =>
    protocol.questions?.revisions
      ? { ...protocol, questions: { ...protocol.questions, revisions: protocol.questions.revisions.slice(0, count) } }
      : protocol,
  );
}

export interface Difference {
  /** The client, its request and the path of the field, as in `host enter: answer.room.seats.0.name`. */
  readonly at: string;
  readonly expected: unknown;
  readonly actual: unknown;
  /** The line in the transcript. */
  readonly line?: number;
}

/** These depend on the moment at which a view is sent, or only signal a change, so any value will do. */
const SENT_AT = /\.(now|elapsed|awayFor|sinceDawn|countsIn|termStamp|claims\.\d+\.since|records\.changes)$/;
/** The manual allows a change in this count alone to be pushed late. In an answer, it must be right. */
const SENT_LATE = /: views\.\w+\.\w+\.waiting$/;
const dependsOnTiming = (at: string): boolean => SENT_AT.test(at) || SENT_LATE.test(at);

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;

/** Maps a transcript's random ids to today's. Each id takes the first value that appears in its place. */
class IdMap {
  readonly #mapped = new Map<string, string>();
  readonly #unmapped = new Set<string>();

  announce(ids: readonly string[] = []): void {
    for (const id of ids) this.#unmapped.add(id);
  }

  learn(recorded: string, actual: string): void {
    if (this.#unmapped.delete(recorded)) this.#mapped.set(recorded, actual);
  }

  /** The latest comes first, because it may contain an earlier one, as a launch's proof does its flow. */
  translate(text: string): string {
    return [...this.#mapped].reduceRight((result, [recorded, actual]) => result.replaceAll(recorded, actual), text);
  }
}

/** Objects may have gained fields. Everything else must be equal, including the length of each array. */
export function differences(expected: unknown, actual: unknown, at: string, ids = new IdMap()): Difference[] {
  if (expected === REMOVED && actual === undefined) return [];
  if (typeof expected === 'string' && typeof actual === 'string') {
    const isRecord = at.endsWith('.text') && expected.startsWith('{');
    if (isRecord) return differences(parseLines(expected), parseLines(actual), at, ids);
    ids.learn(expected, actual);
    if (expected === actual || ids.translate(expected) === actual || dependsOnTiming(at)) return [];
  } else if (isObject(expected) && isObject(actual) && Array.isArray(expected) === Array.isArray(actual)) {
    const fields = [...Object.keys(expected), ...(Array.isArray(expected) ? ['length'] : [])];
    const todays = (key: string) => actual[key in actual ? key : ids.translate(key)];
    return fields.flatMap((key) => differences(expected[key], todays(key), `${at}.${key}`, ids));
  } else if (expected === actual || (dependsOnTiming(at) && typeof expected === typeof actual)) return [];
  return [{ at, expected, actual }];
}

export interface Replayed {
  readonly steps: readonly Step[];
  readonly differences: readonly Difference[];
}

interface Visit {
  readonly store: (wallTime: () => number) => Store;
  readonly start: number;
  /** The version that the clients announce. It defaults to today's. */
  readonly wireVersion?: number;
}

/** Starts today's server as the recorder starts a release's. Closes it and its store when the test ends. */
export async function drive(
  { store, start, wireVersion = WIRE_VERSION }: Visit,
  protocols = ALL_PROTOCOLS,
): Promise<Driver> {
  const driver = new Driver(start, wireVersion);
  const opened = store(driver.wallTime);
  await driver.offerSignIn();
  await driver.offerLms({ store: opened, storeRegistration });
  const server = await startServer({
    protocols,
    store: driver.tracked(opened),
    clock: driver.clock,
    wallTime: driver.wallTime,
    ids: { seed: () => SEED },
    signIn: configFrom(CAMPUS_VARIABLES, '.').signIn,
    limits: { signInMs: PATIENCE_MS },
    judge: (text) => Promise.resolve(judgeGame(PROTOCOLS, text)),
  });
  driver.origin = server.origin;
  onTestFinished(async () => {
    driver.close();
    await server.close();
  });
  return driver;
}

/** A transcript answers each letter at the moment when it got it. Up to 0.10.0, the red army kept none back to fill a wait. */
function keepRecordedPace(): void {
  const mayStarve = vi.spyOn(Situation.prototype, 'mayStarve').mockReturnValue(false);
  onTestFinished(() => mayStarve.mockRestore());
}

const timeOf = (step: Step): Action =>
  step.request === 'wait' ? step : { who: step.who, request: 'wait', payload: TICK_MS };

export async function replay(
  release: Release,
  transcript: readonly Step[],
  visit: Visit & { readonly upgrade: Upgrade },
): Promise<Replayed> {
  if (isBefore(release, '0.11.0')) keepRecordedPace();
  const driver = await drive(visit, recordedProtocols(release));
  const ids = new IdMap();
  const views: Step['views'] = {};
  const steps: Step[] = [];
  const found: Difference[] = [];
  for (const [i, recorded] of transcript.entries()) {
    const { answer, frames = {}, views: changes = {}, ids: newIds } = recorded;
    const upgraded = visit.upgrade(recorded, i + 1);
    const { who: sender, request, payload, noCallback, replaces } = upgraded ?? timeOf(recorded);
    const action = JSON.stringify({ who: sender, request, payload, noCallback, replaces });
    const step = await driver.perform(JSON.parse(ids.translate(action)) as Action);
    steps.push(step);
    ids.announce(newIds);
    // Each view that changed is compared in full.
    const changed: Step['views'] = {};
    for (const [who, byCode] of Object.entries(changes)) {
      for (const [code, fields] of Object.entries(byCode)) {
        (changed[who] ??= {})[code] = Object.assign(((views[who] ??= {})[code] ??= {}), fields);
      }
    }
    if (upgraded === null) continue;
    for (const [part, expected] of Object.entries({ answer, frames, views: changed })) {
      const inPart = differences(expected, step[part as keyof Step], `${sender} ${kindOf(recorded)}: ${part}`, ids);
      found.push(...inPart.map((difference) => ({ ...difference, line: i + 1 })));
    }
  }
  return { steps, differences: found };
}
