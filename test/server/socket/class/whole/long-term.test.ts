/** A class with a long past: it is opened from its snapshot, and warns before it reaches a limit. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { backUp, restoreBackup } from '#server/store/backup.ts';
import { databaseFileIn } from '#server/store/open-data-folder.ts';
import { repairFile } from '#server/store/sqlite-repair.ts';
import { sqliteStore } from '#server/store/sqlite-store.ts';
import { hashToken } from '#server/system/random-ids.ts';
import { MAX_ASSIGNMENTS } from '#shared/class/homework/homework.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import type { Store } from '#shared/host/base/store.ts';
import { classStream, shelfStream } from '#shared/host/base/stream-names.ts';
import { PAXOS_QUESTIONS } from '../../../../support/class-state.ts';
import { instructorAt, studentsAt, type LiveInstructor } from '../../../../support/live-class.ts';
import { startServer, type LiveOptions } from '../../../../support/live-server.ts';
import { syntheticTerm } from '../../../../support/synthetic-term.ts';

const code = 'KPFQVF';
const tokenOf = (whose: string): string => whose.replace(' ', '-').padEnd(32, '_');

/** As an earlier release stored it: without snapshots, and without the fields of today's marking rule. */
/** A request can name only a room whose code is well formed. */
const ATTEMPT_ROOM = 'RM4P22';
const LINES = syntheticTerm('full', {
  code,
  students: 6,
  weeks: 8,
  games: 2,
  questions: 3,
  lessons: { every: 4, attempts: 2 },
  isUntidy: false,
  hash: (whose) => hashToken(tokenOf(whose)),
})
  .flat()
  .map((event) => JSON.stringify(event, (key, value: unknown) => (/^(uniform|ticket)$/.test(key) ? undefined : value)))
  .map((line) => line.replaceAll('"4p2-1"', `"${ATTEMPT_ROOM}"`));

async function filled(store: Store, lines = LINES): Promise<Store> {
  await store.commit([{ stream: classStream(code), after: 0, lines, commands: [] }]);
  for (let i = 1; i <= 6; i += 1) {
    for (const kind of 'sp') await store.setName(classStream(code), `${kind}${i}`, `Student ${i}`);
  }
  return store;
}

/** Serves the class for one visit by its instructor. */
async function visit<Result>(options: LiveOptions, act: (instructor: LiveInstructor) => Promise<Result>) {
  const server = await startServer(options);
  const instructor = instructorAt(server);
  instructor.code = code;
  try {
    await instructor.enterClass(tokenOf('instructor'));
    return await act(instructor);
  } finally {
    instructor.close();
    await server.close();
    await options.store?.close();
  }
}

async function past(instructor: LiveInstructor): Promise<readonly object[]> {
  const answers = [
    await instructor.request('gradebook', {}),
    await instructor.request('results', { assignment: 1 }),
    await instructor.request('marks', { scope: { meeting: 1 } }),
    await instructor.request('marks', { scope: { assignment: 4 } }),
    await instructor.request('evidence', { scope: { meeting: 2 }, who: 's3' }),
    await instructor.request('evidence', { scope: { assignment: 1 }, who: 'p3' }),
    await instructor.request('attemptEvidence', { code, token: tokenOf('s2'), room: ATTEMPT_ROOM }),
    await instructor.request('worksheet', { code, assignment: 2, token: tokenOf('s1'), command: { type: 'pose' } }),
  ];
  expect(answers.filter(({ ok }) => !ok)).toEqual([]);
  // A worksheet's deadline has the server's time, which differs between visits.
  const lasting = answers.map(({ deadline: _, ...answer }) => answer);
  return [...lasting, instructor.desk.assignments, instructor.desk.played, instructor.desk.revisit];
}

let folder = '';
afterEach(() => {
  if (folder !== '') rmSync(folder, { recursive: true, force: true });
});

test('a class whose log an earlier release filled accepts commands and keeps its history, also after backup and repair', async () => {
  const plain = await filled(memoryStore(Date.now));
  const setNames: Store['setNames'] = (stream, names) =>
    /^(snapshot|shelf)/.test(stream) ? Promise.reject(new Error('no caches')) : plain.setNames(stream, names);
  const replayed = await visit({ store: { ...plain, setNames } }, past);

  folder = mkdtempSync(path.join(tmpdir(), 'long-term-'));
  const file = databaseFileIn(folder);
  const backup = path.join(folder, 'backup.db');
  const limits = { classLog: LINES.join('').length };
  await visit({ store: await filled(sqliteStore(file)), limits }, async (instructor) => {
    expect(instructor.desk.warnings).toEqual([]);
    expect(await instructor.teach({ type: 'lock', on: true })).toMatchObject({ ok: true });
    expect(await past(instructor)).toEqual(replayed);
  });

  expect(await backUp(folder, backup)).toBeNull();
  expect(restoreBackup(folder, backup)).toHaveProperty('before');
  writeFileSync(file, readFileSync(file).fill(0, 0, 100));
  expect(repairFile(file)?.incomplete).toEqual([]);
  const store = sqliteStore(file);
  expect((await store.names(shelfStream(code, 'meeting 2'))).size).toBeGreaterThan(1);
  await store.remove(shelfStream(code, 'meeting 1'));
  expect(await visit({ store, limits }, past)).toEqual(replayed);
});

test('a missed activity stored by an earlier release has no cause, and can be excused after its meeting is archived', async () => {
  const scope = { meeting: 1 };
  const end = LINES.findIndex((line) => line.includes('"meeting-ended"'));
  const ended = JSON.parse(LINES[end]);
  ended.marks.s1.participation = 75;
  const missed = { type: 'participated', scope, who: ['s1'], activity: 'vote 99', done: false };
  const lines = LINES.toSpliced(end, 1, JSON.stringify(missed), JSON.stringify(ended));
  const store = { ...(await filled(memoryStore(Date.now), lines)), close: () => Promise.resolve() };
  const seen = async (instructor: LiveInstructor) => {
    const { gradebook } = await instructor.request('gradebook', {});
    const { activities } = await instructor.request('evidence', { scope, who: 's1' });
    return [gradebook.rows[0].marks[0].participation, activities.at(-1)];
  };
  const excuse = (on: boolean) => async (instructor: LiveInstructor) => {
    const command = { type: 'excuse', record: 'rs1', meeting: 1, activity: 'vote 99', on } as const;
    expect(await instructor.request('records', { command })).toMatchObject({ ok: true });
    return seen(instructor);
  };
  const vote = { kind: 'vote', id: 'vote 99', done: false, question: null };

  expect(await visit({ store }, seen)).toEqual([75, vote]);
  expect((await store.names(shelfStream(code, 'meeting 1'))).size).toBeGreaterThan(1);
  expect(await visit({ store }, excuse(true))).toEqual([100, { ...vote, excused: true }]);
  await store.remove(shelfStream(code, 'meeting 1'));
  expect(await visit({ store }, seen)).toEqual([100, { ...vote, excused: true }]);
  expect(await visit({ store }, excuse(false))).toEqual([75, vote]);
});

test('the dashboard warns before the limits on students, assignments and the disk', async () => {
  const store = { ...memoryStore(Date.now), diskUse: () => Promise.resolve({ used: 85, free: 15 }) };
  const server = await startServer({ store, limits: { students: 3 } });
  const instructor = instructorAt(server);
  await instructor.openClass();
  const students = await studentsAt(server, instructor.code, 3);
  const assign = { type: 'assign', task: PAXOS_QUESTIONS, title: null, until: null } as const;
  await Promise.all(Array.from({ length: 0.8 * MAX_ASSIGNMENTS }, () => instructor.teach(assign)));
  await instructor.until(() => instructor.desk.warnings.length === 3, 'the warnings');
  expect(instructor.desk.warnings).toEqual([
    { limit: 'disk', used: 85, most: 100 },
    { limit: 'students', used: 3, most: 3 },
    { limit: 'assignments', used: 32, most: 40 },
  ]);
  for (const one of [instructor, ...students]) one.close();
  await server.close();
});

test('resetting a student’s archived homework changes no other mark, and participation matches the activities done', async () => {
  await visit({ store: await filled(memoryStore(Date.now)) }, async (instructor) => {
    const book = async () => (await instructor.request('gradebook', {})).gradebook;
    const before = await book();
    const [{ record }] = before.rows;
    for (const assignment of [1, 4])
      await instructor.request('records', { command: { type: 'restart', record, assignment } });
    const { columns, rows } = await book();
    const isRestarted = (i: number) => [1, 4].includes(columns[i].assignment);
    expect(rows[0].marks).toEqual(before.rows[0].marks.map((marks, i) => (isRestarted(i) ? null : marks)));
    expect(rows.slice(1)).toEqual(before.rows.slice(1));
    for (const [i, { assignment }] of columns.entries()) {
      if (assignment === undefined) continue;
      for (const row of rows.slice(0, 3)) {
        const { activities } = await instructor.request('evidence', { scope: { assignment }, who: row.record });
        const share = activities.filter(({ done }) => done).length / activities.length;
        expect(Math.round(100 * share)).toBe(row.marks[i]?.participation ?? 0);
      }
    }
  });
});
