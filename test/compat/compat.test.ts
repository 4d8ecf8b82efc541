/** What a release offered still works, and what it stored still opens. See README.md in this folder. */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import Papa from 'papaparse';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { sheetsCsv } from '../../client/compat/dashboard/sheets-csv.ts';
import { mergeProgress, NO_PROGRESS, parseProgress } from '../../client/learning/progress/stored-progress.ts';
import { configFrom } from '../../server/config.ts';
import { restoreBackup } from '../../server/store/backup.ts';
import { databaseFileIn, openDataFolder } from '../../server/store/open-data-folder.ts';
import { openPostgres } from '../../server/store/open-postgres.ts';
import { sqliteStore } from '../../server/store/sqlite-store.ts';
import { readClassFile } from '../../shared/class/material/class-file.ts';
import { readAgendaFile } from '../../shared/class/agenda-file.ts';
import { findItem } from '../../shared/learning/course/course.ts';
import { areasOf } from '../../shared/learning/lab/role.ts';
import { memoryStore } from '../../shared/host/base/memory-store.ts';
import type { Store } from '../../shared/host/base/store.ts';
import { sessionStream } from '../../shared/host/base/stream-names.ts';
import { findBuiltInLesson } from '../../shared/learning/lessons/built-in.ts';
import { LAB_ROLES } from '../../shared/protocols/labs.ts';
import { ALL_PROTOCOLS, PROTOCOLS } from '../../shared/protocols/registry.ts';
import type { DashboardView } from '../../shared/wire/class-view.ts';
import { WIRE_VERSION } from '../../shared/wire/wire.ts';
import { isInstalled } from '../../tools/programs.ts';
import { eventually } from '../support/eventually.ts';
import { instructorAt } from '../support/live-class.ts';
import { startServer } from '../support/live-server.ts';
import { PATIENCE_MS } from '../support/patience.ts';
import { newDatabase, sql } from '../support/postgres.ts';
import { isLong } from '../support/seeds.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { commandsIn, gradedIn } from './commands.ts';
import { Driver, FIRST_VISIT, RETURN_VISIT } from './driver.ts';
import { answerIn, exportsOf } from './exports.ts';
import { unexplained } from './known-differences.ts';
import { CAMPUS_VARIABLES } from './provider.ts';
import { differences, drive, replay } from './replay.ts';
import * as todaysPage from './todays-page.ts';
import { kindOf, readReleases, type Action } from './transcript.ts';
import { numberOf } from './release-numbers.ts';
import { WITHDRAWN_BENCHMARKS, WITHDRAWN_REQUESTS } from './withdrawn.ts';

const ROOT = path.join(import.meta.dirname, '../..');

/** Files of grades, whose rows are compared student by student. marks.test.ts checks their order. */
const GRADES = /grade|moodle|canvas|^course/i;

/** Rows are keyed by column name, so a file may gain columns. */
function tablesOf(files: Readonly<Record<string, string>>): object {
  const student = (row: object) => Object.values(row).slice(0, 4).join();
  return Object.fromEntries(
    Object.entries(files).map(([name, text]) => {
      const rows = Papa.parse<object>(text, { header: true, delimiter: ',' }).data;
      return [name, GRADES.test(name) ? rows.sort((a, b) => (student(a) < student(b) ? -1 : 1)) : rows];
    }),
  );
}

function instructorsEntry({ returnVisit }: ReturnType<typeof readReleases>[number]) {
  const entry = returnVisit.find(
    ({ answer }) => (answer as { class?: DashboardView } | undefined)?.class?.role === 'instructor',
  );
  return (entry?.payload ?? {}) as { code: string; token: string };
}

const RELEASES = readReleases();
const LATEST_WIRE = Math.max(...RELEASES.map(({ wireVersion }) => wireVersion));

describe.each(RELEASES.map((one) => [numberOf(one.name), one] as const))('release %s', (_, release) => {
  const { name, wireVersion } = release;
  const fixture = (file: string) => path.join(release.folder, file);

  /** Old tokens and links show the same rooms, games and class, and a paused game can be finished. */
  async function expectStoredData(opened: Store | string): Promise<void> {
    if (typeof opened === 'string') throw new Error(opened);
    const replayed = await replay(release.returnVisit, { store: () => opened, start: RETURN_VISIT, wireVersion });
    expect(unexplained(name, 'stored', replayed.differences)).toEqual([]);

    vi.stubGlobal('navigator', { language: 'en' });
    onTestFinished(() => void vi.unstubAllGlobals());
    if (release.sheets) expect(sheetsCsv(PROTOCOLS, answerIn(replayed.steps, 'sheets').sheets)).toBe(release.sheets);

    // The first attempt reached every goal. The second has no moves, whichever goals the release gave it.
    const done = answerIn(replayed.steps, 'results').attempts.filter(
      ({ result }) => result?.acted !== false && result?.goals.every(Boolean),
    );
    expect(new Set(done.map(({ person }) => person)).size).toBe(1);
  }

  test('its requests still get the same answers and frames', async () => {
    const replayed = await replay(release.firstVisit, { store: memoryStore, start: FIRST_VISIT, wireVersion });
    expect(unexplained(name, 'wire', replayed.differences)).toEqual([]);
  });

  test('its transcript covers every request and command that it offered', () => {
    const accepted = release.firstVisit.filter(({ answer }) => (answer as { ok?: boolean } | undefined)?.ok);
    // From version 8, only a night with an older client in it has ambushes. The transcript of 0.5.0 has one.
    const covered = [...accepted.map(kindOf), ...WITHDRAWN_REQUESTS, ...(wireVersion >= 8 ? ['act ambush'] : [])];
    expect(release.requests.filter((kind) => !covered.includes(kind))).toEqual([]);
  });

  test('its data folder opens with nothing lost', async () => {
    const folder = temporaryFolder();
    cpSync(fixture('sqlite'), folder, { recursive: true });
    await expectStoredData(await openDataFolder(folder, console));
  });

  test('its CSV files are still exported, with the same columns and grades', async () => {
    const folder = temporaryFolder();
    cpSync(fixture('sqlite'), folder, { recursive: true });
    const store = await openDataFolder(folder, console);
    if (typeof store === 'string') throw new Error(store);
    const driver = new Driver(RETURN_VISIT, WIRE_VERSION);
    const server = await startServer({ store: driver.tracked(store), clock: driver.clock, wallTime: driver.wallTime });
    driver.origin = server.origin;
    vi.stubGlobal('navigator', { language: 'en' });
    onTestFinished(async () => {
      vi.unstubAllGlobals();
      driver.close();
      await server.close();
    });
    const ask = async (action: Action) => (await driver.perform(action)).answer;
    const exported = await exportsOf(todaysPage, release.returnVisit, ask);
    const found = differences(tablesOf(release.exports), tablesOf(exported), 'exports');
    expect(unexplained(name, 'exports', found)).toEqual([]);
    const homework = Papa.parse<{ name: string; grade: string }>(exported['assignmentGrades'] ?? '', { header: true });
    expect(homework.data.find((row) => row.name === 'Ada')?.grade).toBe('100');
  });

  const { classGrades } = release.exports;
  if (classGrades !== undefined) {
    test.each(['expire', 'end with their meeting'])('its class keeps its grades when the games %s', async (how) => {
      const folder = temporaryFolder();
      cpSync(fixture('sqlite'), folder, { recursive: true });
      const store = await openDataFolder(folder, console);
      if (typeof store === 'string') throw new Error(store);
      const server = await startServer({ store, wallTime: () => RETURN_VISIT + 170 * 86_400_000 });
      onTestFinished(server.close);
      const { code, token } = instructorsEntry(release);
      // The server deletes expired games soon after it starts.
      const game = sessionStream(answerIn(release.returnVisit, 'results').attempts[0]?.session ?? '');
      if (how === 'expire') await eventually(async () => (await store.lastAt(game)) === null, 'the deletion');
      const instructor = Object.assign(instructorAt(server), { code });
      await instructor.enterClass(token);
      if (how === 'expire') expect(instructor.desk.played.filter(({ gone }) => !gone)).toEqual([]);
      else await instructor.rule({ type: 'next-meeting', from: 1 });

      const answer = await instructor.request('gradebook', {});
      if (!answer.ok) throw new Error(answer.code);
      const given = Papa.parse<{ name: string; grade: string }>(classGrades, { header: true }).data;
      for (const { name: student, grade } of given) {
        const row = answer.gradebook.rows.find((one) => one.name === student);
        expect(row?.marks[0]?.understanding ?? 0, student).toBe(Number(grade));
      }
    });
  }

  test('its stored class starts the campaign’s first night at a new “missions” step', async () => {
    const folder = temporaryFolder();
    cpSync(fixture('sqlite'), folder, { recursive: true });
    const store = await openDataFolder(folder, console);
    if (typeof store === 'string') throw new Error(store);
    const server = await startServer({ store, wallTime: () => RETURN_VISIT });
    onTestFinished(server.close);
    const { code, token } = instructorsEntry(release);
    const instructor = Object.assign(instructorAt(server), { code });
    await instructor.enterClass(token);
    const { steps, at } = instructor.desk.plan;
    await instructor.rule({ type: 'plan', steps: [...steps, { kind: 'missions', minutes: null }] });
    await instructor.rule({ type: 'step', from: at, to: steps.length, campaign: true });
    await eventually(async () => {
      const answer = await instructor.request('enter', {
        code: instructor.desk.rooms[0],
        token,
        session: null,
        have: 0,
      });
      return answer.ok && answer.room.phase === 'playing' && answer.room.campaign?.night === 1;
    }, 'the first night');
  });

  // Recovering and restoring lead to the same migrations as opening the folder does.
  const isSampled = isLong || wireVersion === 1 || wireVersion === LATEST_WIRE;

  if (isSampled) {
    test('its data folder is recovered with nothing lost when the SQLite file’s first page is zeroed', async () => {
      const folder = temporaryFolder();
      cpSync(fixture('sqlite'), folder, { recursive: true });
      writeFileSync(databaseFileIn(folder), readFileSync(databaseFileIn(folder)).fill(0, 0, 4096));
      await expectStoredData(await openDataFolder(folder, { warn: () => undefined }));
    });
  }

  test('after the upgrade, a flipped bit in one of its games is detected', async () => {
    const folder = temporaryFolder();
    cpSync(fixture('sqlite'), folder, { recursive: true });
    const file = databaseFileIn(folder);
    await sqliteStore(file).close();
    writeFileSync(file, readFileSync(file, 'latin1').replaceAll('"value":"06:00"', '"value":"07:00"'), 'latin1');
    const store = sqliteStore(file);
    onTestFinished(store.close);
    const session = answerIn(release.returnVisit, 'enter').room.game?.session ?? '';
    await expect(store.read(sessionStream(session))).rejects.toThrow(/corrupt/);
  });

  if (isSampled && existsSync(fixture('backup.db'))) {
    test('its backup restores with nothing lost', async () => {
      const folder = temporaryFolder();
      expect(restoreBackup(folder, fixture('backup.db'))).toEqual({ before: null });
      await expectStoredData(await openDataFolder(folder, console));
    });
  }

  if (existsSync(fixture('postgres.sql'))) {
    test.runIf(isInstalled('PostgreSQL'))('its PostgreSQL database opens with nothing lost', async () => {
      const address = await newDatabase();
      await sql(address, readFileSync(fixture('postgres.sql'), 'utf8'));
      await expectStoredData(await openPostgres(address, console, { databaseMs: PATIENCE_MS }));
    });
  }

  test("a learner's stored progress is read with nothing lost", () => {
    const found = differences(JSON.parse(release.progress), parseProgress(release.progress), 'progress');
    expect(unexplained(name, 'progress', found)).toEqual([]);
  });

  if (existsSync(fixture('progress-file.json'))) {
    test('its progress file is imported with nothing lost', () => {
      const text = readFileSync(fixture('progress-file.json'), 'utf8');
      const imported = mergeProgress(NO_PROGRESS, parseProgress(text) ?? NO_PROGRESS);
      expect(differences(JSON.parse(text), imported, 'progress')).toEqual([]);
    });
  }

  if (existsSync(fixture('plan-file.json'))) {
    test('its plan file opens with every step, lesson and picture', () => {
      const bytes = readFileSync(fixture('plan-file.json'));
      const { version, protocol, steps, lessons, pictures = {} } = JSON.parse(bytes.toString());
      // Version 2 marks the text that is plain, whereas a class marks the text that is rich.
      const inClass = (_: string, value: { slides?: unknown; options?: unknown; rich?: boolean } | null) =>
        version >= 2 && (value?.slides ?? value?.options)
          ? { ...value, rich: value.rich === false ? undefined : true }
          : value;
      const plan = { protocol, steps: JSON.parse(JSON.stringify(steps), inClass), lessons };
      expect(differences({ ok: true, plan, pictures }, readAgendaFile(PROTOCOLS, bytes), 'plan')).toEqual([]);
    });
  }

  if (existsSync(fixture('class-file.json'))) {
    test('its class file opens with all its material and pictures', () => {
      const bytes = readFileSync(fixture('class-file.json'));
      const { name, start, meetings, homework, weights, lessons, pictures } = JSON.parse(bytes.toString());
      const material = { name, start, meetings, homework, weights, lessons };
      expect(differences({ ok: true, material, pictures }, readClassFile(ALL_PROTOCOLS, bytes), 'class')).toEqual([]);
    });
  }

  test('its page addresses are still served', async () => {
    const page = temporaryFolder();
    for (const file of ['index.html', 'page.html', '404.html']) writeFileSync(path.join(page, file), '<html></html>');
    const driver = new Driver(RETURN_VISIT, wireVersion);
    const signIn = (await driver.offerSignIn()) ? configFrom(CAMPUS_VARIABLES, '.').signIn : undefined;
    const server = await startServer({ page, signIn });
    onTestFinished(async () => {
      await server.close();
      driver.close();
    });
    expect(release.pages).toContain('/room/:code');
    // Campuses have registered the redirect URI with their providers.
    const registered = signIn ? [new URL(CAMPUS_VARIABLES.OIDC_REDIRECT_URI).pathname] : [];
    for (const address of [...release.pages, ...registered]) {
      const response = await fetch(server.origin + address.replaceAll(/:\w+/g, '234567'), { method: 'HEAD' });
      expect.soft(response.status, address).toBe(200);
      if (address === '/embed') expect([...response.headers].join()).not.toMatch(/x-frame-options|frame-ancestors/);
    }
  });

  test('its environment variables are still read and accepted', () => {
    const unread = new Set(Object.keys(release.variables));
    const get = (variables: NodeJS.ProcessEnv, variable: string) => {
      unread.delete(variable);
      return variables[variable];
    };
    const { signIn } = configFrom(new Proxy({ ...release.variables }, { get }), '.');
    expect([...unread]).toEqual([]);
    // A fault in the settings of campus sign-in is a message, and isn't thrown.
    expect(signIn?.provider).not.toBeTypeOf('string');
  });

  test('each of its LIMITS keys takes effect, or else causes a warning', () => {
    const warn = vi.spyOn(console, 'warn').mockReturnValue();
    onTestFinished(() => warn.mockRestore());
    for (const key of Object.keys(release.limits)) {
      warn.mockClear();
      const limits: Record<string, number> = configFrom({ LIMITS: JSON.stringify({ [key]: 3 }) }, '.').limits;
      expect(warn.mock.calls, key).toEqual(limits[key] === 3 ? [] : [[expect.stringContaining(`"${key}"`)]]);
    }
  });

  test('its npm scripts, benchmarks and built-in lessons still exist', () => {
    const { scripts } = JSON.parse(readFileSync(path.join(ROOT, 'package.json'), 'utf8')) as { scripts: object };
    expect(release.scripts.filter((script) => !(script in scripts))).toEqual([]);
    const benchmarks = release.benchmarks.filter((bench) => !WITHDRAWN_BENCHMARKS.includes(bench));
    expect(benchmarks.filter((bench) => !existsSync(path.join(ROOT, 'bench', `${bench}.ts`)))).toEqual([]);
    expect(release.lessons.filter((id) => findBuiltInLesson(PROTOCOLS, id) === null)).toEqual([]);
  });

  if (release.course !== undefined) {
    test('its course items, commands and their options still exist', async () => {
      expect(release.course?.filter((id) => !findItem(id))).toEqual([]);
      expect(differences(release.commands, await commandsIn(ROOT), 'commands')).toEqual([]);
    });
  }

  if (release.stages !== undefined) {
    test('the lab’s “check” command still has each of its stages', () => {
      for (const [role, stages] of Object.entries(release.stages ?? {}))
        expect(LAB_ROLES.filter((one) => one.name === role).flatMap(areasOf), role).toEqual(
          expect.arrayContaining(stages),
        );
    });
  }

  if (release.graded !== undefined) {
    test('the lab’s “grade” command writes the same columns, scores and statuses', () => {
      expect(differences(release.graded, gradedIn(ROOT, temporaryFolder()), 'graded')).toEqual([]);
    });
  }

  for (const [args, printed] of Object.entries(release.explored)) {
    test(`the command “explore ${args}” prints the same game`, () => {
      const command = ['tools/run.mjs', 'tools/explore.ts', ...args.split(' ')];
      expect(execFileSync(process.execPath, command, { cwd: ROOT, encoding: 'utf8', stdio: 'pipe' })).toBe(printed);
    });
  }
});

test('a client of 0.8.0 gets `held` with every move of the battles that 0.9.0 stored', async () => {
  const release = RELEASES.find(({ name }) => numberOf(name) === '0.9.0');
  const folder = temporaryFolder();
  cpSync(path.join(release.folder, 'sqlite'), folder, { recursive: true });
  const store = await openDataFolder(folder, console);
  const driver = await drive({ store: () => store, start: RETURN_VISIT, wireVersion: 10 });
  const reads = release.returnVisit.filter(
    ({ who, request }) => who === 'mentor' && ['enterClass', 'evidence'].includes(request),
  );
  const movesIn = (steps) =>
    steps.flatMap(({ answer }) => answer.evidence ?? []).filter(({ source }) => source.kind === 'move');
  const steps = [];
  for (const { who, request, payload } of reads) steps.push(await driver.perform({ who, request, payload }));
  const isHeld = ({ source }) => source.held !== undefined;
  expect(movesIn(reads).every(isHeld)).toBe(false);
  expect(movesIn(steps).every(isHeld)).toBe(true);
  expect(movesIn(steps).length).toBeGreaterThan(movesIn(reads).filter(isHeld).length);
});

test('the comparison allows new fields, but no missing field, changed value or extra item', () => {
  const recorded = { name: 'Ada', seats: ['P1'], game: { over: null } };
  const paths = (actual: object) => differences(recorded, actual, 'view').map(({ at }) => at);
  expect(paths({ ...recorded, game: { over: null, speed: 1 } })).toEqual([]);
  expect(paths({ name: 'Bo', seats: ['P1', 'A1'], game: {} })).toEqual([
    'view.name',
    'view.seats.length',
    'view.game.over',
  ]);
});
