/** An upgrade changes no mark, status or average, unless it was wrong. See README.md in this folder. */
import path from 'node:path';
import Papa from 'papaparse';
import { describe, expect, test } from 'vitest';
import { isLong } from '../support/seeds.ts';
import { expectSumsToGiveMarks } from '../support/shown-sums.ts';
import { dashboardAt, DAYS, marksFiles, storedMarks as stored, type Files } from './marks-files.ts';
import { ROSTER } from './scenario-marks.ts';
import { folderWith, openFolder, useEnglishBrowser, visit } from './stored-data.ts';
import * as todaysPage from './todays-page.ts';
import { MARKS_FOLDER, readReleases } from './transcript.ts';
import { shownSteps } from '#shared/class/meetings/agenda/shown-agenda.ts';
import { FALLBACK_STEPS } from '#shared/class/meetings/agenda/agenda.ts';
import { classStream, rosterStream } from '#shared/host/base/stream-names.ts';
import { recordsInRows } from '#shared/class/people/records/stored-records.ts';
import { CONCEPTS } from '#shared/protocols/paxos/questions/concepts.ts';
import { CORRECTED_CELLS, COUNTED_DURING_MEETING, COUNTED_SOONER, WITH_WAITING_WORK } from './corrected-marks.ts';
import { BREAKDOWN } from './known-differences.ts';
import { columnTraits } from '#shared/class/marks/gradebook.ts';

type Row = Record<string, string>;

const rowsIn = (text = '') => Papa.parse<Row>(text, { header: true, delimiter: ',' }).data;
const whose = (row: Row) => row['session'] ?? row['name'] ?? row['Student'] ?? row['Email address'] ?? row['ID number'];

/** The roster of 0.1.0 has only names. Moodle's file goes by ID in a class where some students have no email address. */
function moodleKeysOf(name: string): readonly string[] {
  if (name === '56be35dc') return [];
  return ROSTER.map(({ id, email }) => (stored(name).devices ? id : email));
}

/** Each meeting opens with the last agenda that the log has for it, whatever the release's snapshot had dropped. */
async function expectEveryPlan({ desk, request }, log): Promise<void> {
  const plans = [FALLBACK_STEPS];
  let meeting = 1;
  for (const event of log.flatMap(({ lines }) => lines.map((line) => JSON.parse(line)))) {
    if (event.type === 'meeting-ended') meeting = event.next?.meeting ?? meeting + 1;
    if (event.steps && event.type !== 'meeting-prepared') plans[meeting - 1] = event.steps;
  }
  const opened = [];
  for (const { key } of desk.meetings) opened.push((await request('meeting', { meeting: key })).meeting.steps);
  expect(opened).toEqual(plans.map(shownSteps));
}

const exportedToday = (name: string, start: number, restarts = 0): Promise<Files> =>
  readToday(name, start, restarts, (dashboard) => marksFiles(todaysPage, dashboard));

/** `instructor` selects one of the release's `restricted` classes. */
async function readToday(name: string, start: number, restarts: number, read, instructor?: string) {
  const { code } = instructor === undefined ? stored(name) : stored(name).restricted[instructor];
  const folder = folderWith(path.join(MARKS_FOLDER, `${name}.db`));
  useEnglishBrowser();
  for (let left = restarts; ; left -= 1) {
    const store = await openFolder(folder);
    const result = await visit(store, start, async (driver) => {
      const dashboard = await dashboardAt(driver, code, instructor);
      await expectEveryPlan(dashboard, await store.read(classStream(code)));
      return left === 0 && read(dashboard);
    });
    if (left === 0) return result;
  }
}

/** Up to 0.3.0, work that a student had no mark for was blank in one file and 0 in another. It counts as it did. */
function isSameAbsence(column: string, was: Row, now: Row): boolean {
  if (column === 'grade' && 'state' in was) {
    const hasNoMark = was['state'] === 'absent' || (was['state'] === 'open' && was['understanding'] === '');
    return !('status' in was) && hasNoMark && now['status'] === 'pending';
  }
  return !(`${column}_status` in was) && was[column] === '' && now[`${column}_status`] === 'missing';
}

/** The list of attempts took Eve's name and her ID for two people, although the grades didn't. */
const isSamePerson = (column: string, now: Row) =>
  'session' in now && now['name'] === 'Eve' && /^(name|id|email|best)$/.test(column);

/** Whether a field of an exported row follows from one of the cells that `corrected-marks.ts` lists. */
function correctedIn(commit: string, day: string, after: Files) {
  const students = rowsIn(after['understanding']);
  const sooner = COUNTED_SOONER[commit]?.[day];
  const namesColumn = (text: string, id: string) => new RegExp(`\\b${id.replace('_', '[_ ]')}(_[a-z]+)?$`).test(text);
  return (file: string, was: Row, now: Row, field: string): boolean => {
    const student = students.find(({ name, id, email }) => [name, id, email].includes(now['name'] ?? whose(now)));
    const name = student?.['name'] ?? '';
    const isSooner = sooner !== undefined && student?.[`${sooner}_status`] !== 'pending';
    const cells = Object.keys(CORRECTED_CELLS[commit]?.[name] ?? {});
    const isAbout = (id: string) => file === id || namesColumn(field, id);
    if (cells.some(isAbout)) return true;
    if (isSooner && isAbout(sooner) && ['', 'pending'].includes(was[field])) return true;
    if (COUNTED_DURING_MEETING[commit]?.includes(`${file}, ${name}: ${field}`)) return true;
    if (CONCEPTS.includes(field)) return WITH_WAITING_WORK[commit]?.includes(name) ?? false;
    const isAverage = field === 'grade' && /^(understanding|participation)$/.test(file);
    return isAverage && (isSooner || cells.length > 0);
  };
}

/** The cells of the term's spreadsheet that had a mark, and now have a lower one or none. */
function fallenMarks(before: Files, after: Files): string[] {
  const today = new Map(rowsIn(after['understanding']).map((row) => [whose(row), row]));
  return rowsIn(before['understanding']).flatMap((was) =>
    Object.keys(was)
      .filter((field) => /_(understanding|participation)$/.test(field) && was[field] !== '')
      .filter((field) => !(parseFloat(today.get(whose(was))?.[field]) >= parseFloat(was[field])))
      .map((field) => `${whose(was)}: ${field}`),
  );
}

/** The columns under today's marking scheme, whose breakdown has been corrected. */
async function todaysWorkIn({ request }): Promise<string[]> {
  const ids = [];
  for (const column of (await request('gradebook', {})).gradebook.columns.filter(({ kind }) => kind !== 'upload'))
    if ((await request('marks', { scope: columnTraits(column).scope })).scheme) ids.push(column.id);
  return ids;
}

/** Files may gain columns. Yan isn't on the roster, so he is in every spreadsheet today, and not in Canvas's file. */
function changes(before: Files, after: Files, todaysWork: readonly string[] = [], isCorrected = () => false): string[] {
  return Object.entries(before).flatMap(([file, text]) => {
    const today = new Map(rowsIn(after[file]).map((row) => [whose(row), row]));
    const rows = rowsIn(text).filter((row) => row['Student'] !== 'Yan');
    const added = [...today.keys()].filter((who) => who !== 'Yan' && !rows.some((row) => whose(row) === who));
    const cells = rows.flatMap((was) => {
      const now = today.get(whose(was)) ?? {};
      return Object.keys(was)
        .filter(
          (column) => was[column] !== now[column] && !isSameAbsence(column, was, now) && !isSamePerson(column, now),
        )
        // The weakest concepts are no mark, and follow today's rule for where a student stands.
        .filter((column) => column !== 'weakest')
        .filter((column) => !todaysWork.includes(file) || !new RegExp(`^(${BREAKDOWN})$`).test(column))
        .filter((column) => !isCorrected(file, was, now, column))
        .map((column) => `${file}, ${whose(was)}: ${column} was "${was[column]}", is now "${now[column]}"`);
    });
    return [...cells, ...added.map((who) => `${file} has gained ${who}`)];
  });
}

describe.each(Object.entries(DAYS))('marks exported %s', (day, start) => {
  const releases = readReleases().map(({ number, commit }) => [number, commit]);
  test.each(releases)(
    'a class stored by release %s keeps its meetings, and exports the same marks',
    async (_, name) => {
      const before = stored(name).files[day];
      const after = await exportedToday(name, start);
      const todaysWork = await readToday(name, start, 0, todaysWorkIn);
      expect(changes(before, after, todaysWork, correctedIn(name, day, after))).toEqual([]);
      expect(fallenMarks(before, after)).toEqual([]);

      const roster = ROSTER.map((student) => student.name);
      for (const [file, text] of Object.entries(after)) {
        const order = rowsIn(text).map(whose);
        if (file.startsWith('attempts')) expect(order, file).toEqual(rowsIn(before[file] ?? text).map(whose));
        else if (file === 'moodle') expect(order.slice(0, roster.length), file).toEqual(moodleKeysOf(name));
        else expect(order.slice(file === 'canvas' ? 1 : 0).slice(0, roster.length), file).toEqual(roster);
      }
    },
  );

  test.each(releases)('every mark that release %s stored is shown with a sum that gives it', async (_, name) => {
    const kinds = await readToday(name, start, 0, async ({ request }) => {
      const { gradebook } = await request('gradebook', {});
      return expectSumsToGiveMarks(gradebook, (asked) => request('evidence', asked));
    });
    expect(kinds).not.toEqual([]);
  });

  const restricted = releases.flatMap(([number, name]) =>
    Object.keys(stored(name).restricted ?? {}).map((instructor) => [instructor, number, name]),
  );
  test.each(restricted)('the “%s” class of release %s exports the same marks', async (instructor, _, name) => {
    const after = await readToday(name, start, 0, (dashboard) => marksFiles(todaysPage, dashboard), instructor);
    expect(changes(stored(name).restricted[instructor].files[day], after)).toEqual([]);
  });

  test('a class begun on 0.3.0 and continued on 0.4.0 keeps the marks that each release gave', async () => {
    // The first start replaces the snapshot of 0.4.0, and the second reads today's.
    const after = await exportedToday('6bffcfcf-721e2055', start, 1);
    const { understanding, participation } = stored('6bffcfcf').files[day];
    expect(changes({ understanding, participation }, after)).toEqual([]);

    const ned = (files: Files) => rowsIn(files['understanding']).find(({ name }) => name === 'Ned');
    expect(ned(after)).toMatchObject({ homework_1_status: 'pending', homework_11_status: 'pending' });
    expect(ned(after)).toMatchObject(ned(stored('6bffcfcf-721e2055').files[day]));
  });
});

test('a class of release 0.12.0 exports the same weakest concepts', async () => {
  const day = 'before the deadline';
  const weakest = (files: Files) =>
    Object.entries(files).flatMap(([file, text]) =>
      rowsIn(text).flatMap((row) => (row['weakest'] ? `${file}, ${whose(row)}: ${row['weakest']}` : [])),
    );
  const before = weakest(stored('45bf44ef').files[day]);
  expect(before).not.toEqual([]);
  expect(weakest(await exportedToday('45bf44ef', DAYS[day]))).toEqual(before);
});

/** Releases 0.11.0 and 0.12.0 stored devices, and the oldest stored no records. */
const SAMPLED = readReleases().filter(({ number }) => isLong || ['0.1.0', '0.11.0', '0.12.0'].includes(number));

test.each(SAMPLED.map(({ number, commit }) => [number, commit]))(
  'a class of release %s has the same marks, standings and list after its records are stored in today’s form',
  async (_, name) => {
    const { code } = stored(name);
    const folder = folderWith(path.join(MARKS_FOLDER, `${name}.db`));
    useEnglishBrowser();
    async function readAndEdit() {
      const store = await openFolder(folder);
      const records = recordsInRows(await store.names(rosterStream(code)));
      const shown = await visit(store, DAYS['after the deadline'], async (driver) => {
        const dashboard = await dashboardAt(driver, code);
        const files = await marksFiles(todaysPage, dashboard);
        const answers = [];
        for (const request of ['records', 'standings', 'unclear']) answers.push(await dashboard.request(request, {}));
        // Any edit stores the records, even one that changes none.
        await dashboard.request('records', { command: { type: 'let-in', students: [] } });
        return { files, answers };
      });
      return { shown, isUpgraded: records.length > 0 && !records.some(({ earlier }) => earlier) };
    }
    const first = await readAndEdit();
    expect(first.isUpgraded).toBe(false);
    expect(await readAndEdit()).toEqual({ ...first, isUpgraded: true });
  },
);

test('the devices that release 0.11.0 stored give the corrected marks', async () => {
  const name = '30dc7ffe';
  const rows = rowsIn((await exportedToday(name, DAYS['after the deadline']))['understanding']);
  for (const [student, cells] of Object.entries(CORRECTED_CELLS[name])) {
    const row = rows.find((one) => one['name'] === student);
    const marksIn = (id) =>
      ['understanding', 'participation'].map((kind) => JSON.parse(row[`${id}_${kind}`] || 'null'));
    expect(Object.fromEntries(Object.keys(cells).map((id) => [id, marksIn(id)])), student).toEqual(cells);
  }
});
