/** Whatever any release stored still opens whole. See README.md in this folder. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import Papa from 'papaparse';
import { describe, expect, onTestFinished, test } from 'vitest';
import { shiftDatesTo } from '#client/class/base/dates.ts';
import { sheetsCsv } from '#client/class/marks/exports/sheets-csv.ts';
import { mergeProgress, NO_PROGRESS, parseProgress } from '#client/learning/progress/stored-progress.ts';
import { restoreBackup } from '#server/store/backup.ts';
import { databaseFileIn, openDataFolder } from '#server/store/open-data-folder.ts';
import { openPostgres } from '#server/store/open-postgres.ts';
import { sqliteStore } from '#server/store/sqlite-store.ts';
import { readClassFile } from '#shared/class/material/class-file.ts';
import { readAgendaFile } from '#shared/class/material/read-agenda-file.ts';
import { findItem } from '#shared/learning/course/course.ts';
import type { Store } from '#shared/host/base/store.ts';
import { sessionStream } from '#shared/host/base/stream-names.ts';
import { findBuiltInLesson } from '#shared/learning/lessons/built-in.ts';
import { ALL_PROTOCOLS, PROTOCOLS } from '#shared/protocols/registry.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import { isInstalled } from '../../tools/programs.ts';
import { eventually } from '../support/eventually.ts';
import { instructorAt } from '../support/live-class.ts';
import { startServer } from '../support/live-server.ts';
import { PATIENCE_MS } from '../support/patience.ts';
import { newDatabase, sql } from '../support/postgres.ts';
import { isLong } from '../support/seeds.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { RETURN_VISIT } from './driver.ts';
import { answerIn, exportsOf } from './exports.ts';
import { unexplained } from './known-differences.ts';
import { differences, drive, replay } from './replay.ts';
import { folderWith, openCopy, openFolder, useEnglishBrowser } from './stored-data.ts';
import * as todaysPage from './todays-page.ts';
import { readReleases, readVisit, type Action, type Step } from './transcript.ts';
import { returnVisitUpgrade } from './upgrade-steps.ts';
import { columnsOf } from '#client/class/recap/model/timeline.ts';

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

function instructorsEntry(returnVisit: readonly Step[]) {
  const entry = returnVisit.find(
    ({ answer }) => (answer as { class?: DashboardView } | undefined)?.class?.role === 'instructor',
  );
  return (entry?.payload ?? {}) as { code: string; token: string };
}

const RELEASES = readReleases();

describe.each(RELEASES.map((one) => [one.number, one] as const))('release %s', (number, release) => {
  const returnVisit = readVisit(release, 'return-visit');
  const fixture = (file: string) => path.join(release.folder, file);

  /** Old tokens and links show the same rooms, games and class, and a paused game can be finished. */
  async function expectStoredData(opened: Store | string, check: 'stored' | 'backup' = 'stored'): Promise<void> {
    if (typeof opened === 'string') throw new Error(opened);
    const replayed = await replay(release, returnVisit, {
      store: () => opened,
      start: RETURN_VISIT,
      upgrade: returnVisitUpgrade(release),
    });
    expect(unexplained(number, check, replayed.differences)).toEqual([]);

    useEnglishBrowser();
    if (release.sheets) expect(sheetsCsv(PROTOCOLS, answerIn(replayed.steps, 'sheets').sheets)).toBe(release.sheets);

    // The first attempt reached every goal. The second has no moves, whichever goals the release gave it.
    const done = answerIn(replayed.steps, 'results').attempts.filter(
      ({ result }) => result?.acted !== false && result?.goals.every(Boolean),
    );
    expect(new Set(done.map(({ person }) => person)).size).toBe(1);
  }

  test('its data folder opens with nothing lost', async () => {
    await expectStoredData(await openCopy(release.database));
  });

  test('its CSV files are still exported, with the same columns and grades', async () => {
    const store = await openCopy(release.database);
    const driver = await drive({ store: () => store, start: RETURN_VISIT });
    useEnglishBrowser();
    const ask = async (action: Action) => (await driver.perform(action)).answer;
    const exported = await exportsOf(todaysPage, returnVisit, ask);
    const found = differences(tablesOf(release.exports), tablesOf(exported), 'exports');
    expect(unexplained(number, 'exports', found)).toEqual([]);
    const homework = Papa.parse<{ name: string; grade: string }>(exported['assignmentGrades'] ?? '', { header: true });
    expect(homework.data.find((row) => row.name === 'Ada')?.grade).toBe('100');
  });

  const { classGrades } = release.exports;
  if (classGrades !== undefined) {
    test.each(['expire', 'end with their meeting'])('its class keeps its grades when the games %s', async (how) => {
      const store = await openCopy(release.database);
      const server = await startServer({
        store,
        wallTime: () => RETURN_VISIT + 170 * 86_400_000,
        limits: { longestDays: 30 },
      });
      onTestFinished(server.close);
      const { code, token } = instructorsEntry(returnVisit);
      // The server deletes expired games soon after it starts.
      const game = sessionStream(answerIn(returnVisit, 'results').attempts[0]?.session ?? '');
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

  test('its meetings can be replayed, with every finished game that is kept', async () => {
    const server = await startServer({ store: await openCopy(release.database), wallTime: () => RETURN_VISIT });
    onTestFinished(server.close);
    const { code, token } = instructorsEntry(returnVisit);
    const instructor = Object.assign(instructorAt(server), { code });
    await instructor.enterClass(token);
    const finished = [];
    for (const { session } of instructor.desk.played.filter(({ meeting, gone }) => meeting === 1 && !gone))
      if ((await instructor.request('session', { session })).verdict !== null) finished.push(session);
    const { recap } = await instructor.request('recap', { meeting: 1, sitting: 1 });
    const bars = columnsOf(recap).flatMap((column) => column.bars);
    expect(finished).not.toEqual([]);
    expect(bars.map(({ game }) => game.session).sort()).toEqual(finished.sort());
    expect(Object.keys(recap.names)).not.toEqual([]);
  });

  test('its class goes on to a new “missions” step, and starts the march’s first night', async () => {
    const store = await openCopy(release.database);
    const server = await startServer({ store, wallTime: () => RETURN_VISIT });
    onTestFinished(server.close);
    const { code, token } = instructorsEntry(returnVisit);
    const instructor = Object.assign(instructorAt(server), { code });
    await instructor.enterClass(token);
    const { steps, at } = instructor.desk.agenda;
    await instructor.rule({ type: 'set-steps', steps: [...steps, { kind: 'missions', minutes: null }] });
    await instructor.rule({ type: 'go', from: at, to: steps.length });
    await eventually(async () => {
      const answer = await instructor.request('enter', {
        code: instructor.desk.rooms[0],
        token,
        session: null,
        have: 0,
      });
      if (!answer.ok) return false;
      const { phase, protocol, campaign } = answer.room;
      return phase === 'playing' && protocol === 'march' && campaign?.night === 1;
    }, 'the first night');
  });

  // Recovering and restoring lead to the same migrations as opening the folder does.
  const isSampled = isLong || release === RELEASES[0] || release === RELEASES.at(-1);

  if (isSampled) {
    test('its data folder is recovered with nothing lost when the SQLite file’s first page is zeroed', async () => {
      const folder = folderWith(release.database);
      writeFileSync(databaseFileIn(folder), readFileSync(databaseFileIn(folder)).fill(0, 0, 4096));
      await expectStoredData(await openDataFolder(folder, { warn: () => undefined }));
    });
  }

  test('after the upgrade, a flipped bit in one of its games is detected', async () => {
    const file = databaseFileIn(folderWith(release.database));
    await sqliteStore(file).close();
    writeFileSync(file, readFileSync(file, 'latin1').replaceAll('"value":"06:00"', '"value":"07:00"'), 'latin1');
    const store = sqliteStore(file);
    onTestFinished(store.close);
    const session = answerIn(returnVisit, 'enter').room.game?.session ?? '';
    await expect(store.read(sessionStream(session))).rejects.toThrow(/corrupt/);
  });

  if (isSampled && existsSync(fixture('backup.db'))) {
    test('its backup restores with nothing lost', async () => {
      const folder = temporaryFolder();
      expect(restoreBackup(folder, fixture('backup.db'))).toEqual({ before: null });
      await expectStoredData(await openFolder(folder), 'backup');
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
    expect(unexplained(number, 'progress', found)).toEqual([]);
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
      const agenda = { protocol, steps: JSON.parse(JSON.stringify(steps), inClass), lessons };
      expect(differences({ ok: true, agenda, pictures }, readAgendaFile(PROTOCOLS, bytes), 'plan')).toEqual([]);
    });
  }

  if (existsSync(fixture('class-file.json'))) {
    test('its class file opens with all its material and pictures', () => {
      const bytes = readFileSync(fixture('class-file.json'));
      const { name, start, meetings, homework, weights, lessons, pictures } = JSON.parse(bytes.toString());
      const material = { name, start, meetings, homework, weights, lessons };
      expect(differences({ ok: true, material, pictures }, readClassFile(ALL_PROTOCOLS, bytes), 'class')).toEqual([]);
    });

    test('a new class accepts the meetings and homework of its class file', async () => {
      const { material } = readClassFile(ALL_PROTOCOLS, readFileSync(fixture('class-file.json')));
      const server = await startServer();
      onTestFinished(server.close);
      const instructor = instructorAt(server);
      await instructor.openClass();
      await instructor.rule({ type: 'add-material', material: shiftDatesTo(material, null), first: true });
      expect(instructor.desk.meetings).toHaveLength(material.meetings.length);
      expect(instructor.desk.drafts).toHaveLength(material.homework.length);
    });
  }

  test('the built-in lessons and course items that its links and stored progress name still exist', () => {
    expect(release.lessons.filter((id) => findBuiltInLesson(PROTOCOLS, id) === null)).toEqual([]);
    expect((release.course ?? []).filter((id) => !findItem(id))).toEqual([]);
  });
});
