/** A class that is opened from a snapshot answers exactly as one that replays its whole log. */
import { describe, expect, test } from 'vitest';
import { assignmentIn } from '#shared/class/homework/assignments.ts';
import { worksheetsAt } from '#shared/class/homework/attempts.ts';
import type { ClassEvent, ClassState } from '#shared/class/whole/types.ts';
import { scopeKey, workIn } from '#shared/class/evidence/evidence.ts';
import { classNeeds } from '#shared/class/marks/standings/class-needs.ts';
import { standingsOfStudent } from '#shared/class/marks/standings/week-standings.ts';
import { weekOf } from '#shared/class/marks/standings/weeks.ts';
import { studentMarksIn } from '#shared/class/marks/scope-marks.ts';
import { sittingResultsOf } from '#shared/class/meetings/sitting-marks.ts';
import { worksheetScore } from '#shared/class/homework/worksheet-score.ts';
import { isMap } from '#shared/class/base/collections.ts';
import { scopesOf } from '#shared/class/marks/shelves.ts';
import { NO_CLASS } from '#shared/class/whole/class.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { NO_METRICS } from '#shared/host/base/deps.ts';
import { GroupCommit } from '#shared/host/base/group-commit.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import type { Store } from '#shared/host/base/store.ts';
import { classStream, shelfStream, snapshotStream } from '#shared/host/base/stream-names.ts';
import { assignmentViews } from '#shared/host/class/homework/assignment-views.ts';
import { WholeLog } from '#shared/host/class/whole/log.ts';
import { ClassPresence } from '#shared/host/class/base/presence.ts';
import type { ClassDeps } from '#shared/host/class/base/deps.ts';
import { packToLines, unpackFromLines } from '#shared/host/class/base/packed-text.ts';
import { NO_LOG, readClass } from '#shared/host/class/whole/snapshots.ts';
import { NO_DOWNTIMES } from '#shared/host/base/outages.ts';
import { deleteExpired } from '#shared/host/retention/sweep.ts';
import { LIMITS } from '#server/limits/limits.ts';
import { systemClock } from '#server/system/system-clock.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { withEvent } from '../../../../support/class-state.ts';
import { syntheticTerm, type TermShape } from '../../../../support/synthetic-term.ts';
import { isLong } from '../../../../support/seeds.ts';

const SHAPE: TermShape = {
  code: 'C',
  hash: String,
  students: 5,
  weeks: 6,
  games: 2,
  questions: 4,
  lessons: { every: 3, attempts: 2 },
  isUntidy: true,
};

const textOf = (value: unknown): string =>
  JSON.stringify(value, (_, one: unknown) => (isMap(one) || one instanceof Set ? [...one] : one));

/** The limit is so small that a snapshot is due every few commands. */
async function opened(store: Store): Promise<WholeLog> {
  const both = { protocols: PROTOCOLS, store, clock: systemClock, metrics: NO_METRICS };
  const commit = new GroupCommit({ ...both, onError: () => undefined });
  const log = { warn: () => undefined, error: () => undefined };
  const deps = { ...both, commit, log, limits: { ...LIMITS, classLog: 80_000 } } as unknown as ClassDeps;
  const stored = (await readClass(deps, 'C')) ?? NO_LOG;
  return new WholeLog('C', deps, stored, {
    history: () => new ClassPresence(deps.clock, () => null).history,
    changed: () => undefined,
    outdated: () => undefined,
  });
}

function append(log: WholeLog, events: readonly ClassEvent[], id: string | null = null): Promise<unknown> {
  return new Promise((resolve) => log.run(id, null, () => ({ ok: true, events }), resolve));
}

async function taught(store: Store, shape = SHAPE): Promise<{ log: WholeLog; whole: ClassState }> {
  const batches = syntheticTerm('a term', shape);
  const log = await opened(store);
  await append(log, batches.flat());
  await log.archive.settled();
  return { log, whole: batches.flat().reduce(withEvent, NO_CLASS) };
}

/** What the class needs, as of the last meeting and this one. */
function needsOf(state: ClassState) {
  return [state.sitting - 1, state.sitting].map((meeting) => {
    const viewed = { protocols: PROTOCOLS, state, week: weekOf(state, { meeting }) };
    const standings = [...state.present.keys()].map((who) => [who, standingsOfStudent(viewed, { pseudonyms: [who] })]);
    return classNeeds(PROTOCOLS, Object.fromEntries(standings));
  });
}

function marksIn(state: ClassState, scope) {
  const sheets = 'assignment' in scope ? worksheetsAt(state, scope.assignment) : [];
  const everyone = new Set([...sheets.map(({ person }) => person), ...workIn(state.portfolio, scope).keys()]);
  return [...everyone].map((who) => [who, studentMarksIn(PROTOCOLS, state, scope, who)]);
}

/** What the gradebook and the views read without waiting. */
function atHand(state: ClassState): string {
  const homework = state.assignments.map((_, i) => {
    const assignment = assignmentIn(state, i + 1);
    if (assignment === null) return null;
    const marks = marksIn(state, { assignment: i + 1 });
    return [
      marks.map(([who, { participation, understanding }]) => [who, participation, understanding]),
      worksheetsAt(state, i + 1).map(
        (sheet) => 'task' in assignment && worksheetScore(PROTOCOLS, state, assignment.task, sheet),
      ),
    ];
  });
  const rest = { ...state, portfolio: null, quizzes: null, shelves: null, trails: null };
  return textOf([
    // A snapshot drops a field that is undefined, which changes its place once it is set again.
    Object.entries(rest)
      .filter(([, value]) => value !== undefined)
      .sort(([a], [b]) => a.localeCompare(b)),
    homework,
    sittingResultsOf(PROTOCOLS, state),
    assignmentViews(PROTOCOLS, state),
    needsOf(state),
  ]);
}

async function expectSame(log: WholeLog, whole: ClassState): Promise<void> {
  expect(atHand(log.state)).toBe(atHand(whole));
  for (const scope of scopesOf(whole)) {
    const posed = new RegExp('meeting' in scope ? `^ticket-${scope.meeting}-` : `^homework-${scope.assignment}-`);
    const details = (state: ClassState): string => {
      const isKept = (id: string) => posed.test(id) && !state.deleted.has(id.split('-')[2] ?? '');
      const quizzes = [...state.quizzes].filter(([id]) => isKept(id)).sort(([a], [b]) => a.localeCompare(b));
      return textOf([workIn(state.portfolio, scope), marksIn(state, scope), quizzes]);
    };
    expect(details(await log.archive.recall(scope)), scopeKey(scope)).toBe(details(whole));
  }
}

test.each(isLong ? ['a', 'b', 'c', 'd'] : ['a'])(
  'a class loads the same state despite crashes, failed writes and damaged caches: seed %s',
  async (seed) => {
    const dice = new Dice(seed);
    const store = memoryStore(() => 0);
    const written: [string, ReadonlyMap<string, string>][] = [];
    let life = 0;
    /** A crashed server writes nothing more, so it may leave a shelf without its snapshot. */
    const start = (): Promise<WholeLog> => {
      const own = (life += 1);
      const setNames: Store['setNames'] = async (stream, names) => {
        await new Promise(setImmediate);
        if (own !== life || dice.below(10) === 0) throw new Error('not written');
        written.push([stream, names]);
        return store.setNames(stream, names);
      };
      return opened({ ...store, setNames });
    };
    let log = await start();
    let whole = NO_CLASS;
    for (const batch of syntheticTerm(seed, SHAPE)) {
      await append(log, batch);
      whole = batch.reduce(withEvent, whole);
      const [stream, names] = written[dice.below(written.length || 1)] ?? ['', new Map<string, string>()];
      const mishap = dice.below(80);
      if (mishap === 0) await store.remove(stream);
      if (mishap === 1) await store.forgetName(stream, [...(await store.names(stream)).keys()].at(-1) ?? '');
      // A server that has fallen behind writes an older copy.
      if (mishap === 2) await store.setNames(stream, names);
      if (mishap < 8) log = await start();
      if (dice.below(40) === 0) await expectSame(log, whole);
    }
    await expectSame(log, whole);
    await expectSame(await start(), whole);
    expect(log.state.shelves.size).toBeGreaterThan(3);
  },
);

describe('a snapshot', () => {
  test('lets a class load without reading its old log or holding past evidence in memory', async () => {
    const store = memoryStore(() => 0);
    const { log, whole } = await taught(store, { ...SHAPE, isUntidy: false });
    const read: string[] = [];
    const again = await opened({
      ...store,
      names: (stream) => (read.push(stream), store.names(stream)),
      read: (stream, after) => (read.push(`${stream} ${after}`), store.read(stream, after)),
    });
    expect(read).toEqual([snapshotStream('C'), `${classStream('C')} ${log.held.length - 1}`]);
    for (const { state } of [log, again]) {
      const withEvidence = scopesOf(state).filter((scope) => textOf(workIn(state.portfolio, scope)).includes('source'));
      expect(withEvidence).toEqual([{ meeting: SHAPE.weeks }]);
      expect(state.quizzes.size).toBe(SHAPE.students);
    }
    await expectSame(again, whole);
  });

  test('is ignored if another version wrote it', async () => {
    const store = memoryStore(() => 0);
    const { whole } = await taught(store);
    const head = (await store.names(snapshotStream('C'))).get('head') ?? '';
    await store.setName(snapshotStream('C'), 'head', head.replace('"version":"', '"version":"0'));
    expect(textOf((await opened(store)).state)).toBe(textOf(whole));
  });

  test.each([0, 200])('is ignored if a repair has cut the log short, and %i lines have followed', async (more) => {
    const store = memoryStore(() => 0);
    const repaired = memoryStore(() => 0);
    await taught(store);
    const kept = (await store.read(classStream('C'))).flatMap(({ lines }) => lines).slice(0, -100);
    const lines = [...kept, ...Array.from({ length: more }, () => '{"type":"visited"}')];
    await repaired.commit([{ stream: classStream('C'), after: 0, lines, commands: [] }]);
    const { state } = await opened({ ...repaired, names: store.names });
    expect(textOf(state)).toBe(textOf(lines.map((line) => JSON.parse(line) as ClassEvent).reduce(withEvent, NO_CLASS)));
  });

  test('remembers each sender’s last commands, however many others have followed', async () => {
    const store = memoryStore(() => 0);
    const log = await opened(store);
    const round = [{ type: 'round', round: 2 }] as const;
    const others = Array.from({ length: 2000 }, (_, i) => `s2:${i}`);
    await Promise.all(['instructor:first', 's1:first', ...others].map((id) => append(log, round, id)));
    await log.archive.settled();
    const again = await opened(store);
    expect(again.archive.size).toBeLessThan(10_000);
    for (const id of ['instructor:first', 's1:first', 's2:1999']) await append(again, round, id);
    expect(again.held.length).toBe(log.held.length);
  });

  test('is deleted with its class, as are the archives of past work', async () => {
    const store = memoryStore(() => 0);
    const { log } = await taught(store);
    const caches = [snapshotStream('C'), ...[...log.state.shelves.keys()].map((key) => shelfStream('C', key))];
    const stored = () => Promise.all(caches.map(async (stream) => (await store.names(stream)).size > 0));
    expect(new Set(await stored())).toEqual(new Set([true]));
    await deleteExpired({
      protocols: PROTOCOLS,
      store,
      clock: systemClock,
      limits: { ...LIMITS, classDays: 180 },
      now: 1e12,
      downtimes: NO_DOWNTIMES,
      loaded: () => null,
      inUse: () => new Set(),
      isOver: () => Promise.resolve(true),
      expire: () => Promise.resolve(false),
      legacyGrades: () => Promise.resolve({}),
    });
    expect(new Set(await stored())).toEqual(new Set([false]));
  });
});

test('packToLines and unpackFromLines round-trip nested maps, sets and strings', () => {
  const large = new Map(Array.from({ length: 200 }, (_, i) => [i, { members: new Map([['m1', `🏕\n"${i}"`]]) }]));
  const meetings = [{ marks: Object.fromEntries([...large.keys()].map((i) => [`s${i}`, i])), began: 1 }];
  const value = { list: [{ set: new Set(['a']) }, null], outer: new Map([['large', large]]), meetings };
  const once = unpackFromLines(packToLines(value)) as object;
  expect(textOf(once)).toBe(textOf(value));
  expect(packToLines(once)).toEqual(packToLines(value));
});
