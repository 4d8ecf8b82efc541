/** Single cases that the scenario misses, each compared with what release 0.2.0 did. See README.md in this folder. */
import { cpSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { databaseFileIn, openDataFolder } from '../../server/store/open-data-folder.ts';
import { cellOf } from '../../shared/class/marks/gradebook.ts';
import { judgeGame } from '../../shared/host/base/judge-game.ts';
import { memoryStore } from '../../shared/host/base/memory-store.ts';
import { findBuiltInLesson } from '../../shared/learning/lessons/built-in.ts';
import { instructorAt } from '../support/live-class.ts';
import { startServer } from '../support/live-server.ts';
import { isLong } from '../support/seeds.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { FIRST_VISIT, RETURN_VISIT, type Driver } from './driver.ts';
import { ask, assign, doHomework, type Homework } from './homework.ts';
import { unexplained } from './known-differences.ts';
import { tokenOf } from './recording.ts';
import { differences, drive, replay } from './replay.ts';
import { CASES_FOLDER, parseLines, type Step } from './transcript.ts';
import { PROTOCOLS } from '../../shared/protocols/registry.ts';

const read = (file: string): string => readFileSync(path.join(CASES_FOLDER, file), 'utf8');
const VERSION_1 = { store: memoryStore, start: FIRST_VISIT, wireVersion: 1 };

test.each(['namesakes', 'shared-identifiers', 'user-agents'])(
  'a version-1 client gets the same answers: %s',
  async (name) => {
    const replayed = await replay(parseLines(read(`${name}.jsonl`)) as Step[], VERSION_1);
    expect(unexplained(name, 'wire', replayed.differences)).toEqual([]);
  },
);

test.each([
  ['0.2.0', '50e81d61', 1],
  ['0.3.0', '6bffcfcf', 3],
])(
  'a client of release %s gets the recorded answers when it runs a class meeting with several rounds',
  async (_, commit, wireVersion) => {
    const name = `rounds-${commit}`;
    const replayed = await replay(parseLines(read(`${name}.jsonl`)) as Step[], { ...VERSION_1, wireVersion });
    expect(unexplained(name, 'wire', replayed.differences)).toEqual([]);
  },
);

test.each([
  ['0.2.0', '50e81d61', 1],
  ['0.3.0', '6bffcfcf', 3],
])(
  'requests from a client of release %s still have the same effect on students, marks and discussions',
  async (_, commit, wireVersion) => {
    const name = `effects-${commit}`;
    const replayed = await replay(parseLines(read(`${name}.jsonl`)) as Step[], { ...VERSION_1, wireVersion });
    expect(unexplained(name, 'wire', replayed.differences)).toEqual([]);
  },
);

test("today's dashboard finishes a meeting that was stored in the middle of a poll", async () => {
  const folder = temporaryFolder();
  cpSync(path.join(CASES_FOLDER, 'mid-round.db'), databaseFileIn(folder));
  const store = await openDataFolder(folder, console);
  if (typeof store === 'string') throw new Error(store);
  const server = await startServer({ store, wallTime: () => RETURN_VISIT });
  onTestFinished(server.close);
  const [, code] =
    /"code":"(\w{6})","link":"\w+","passphrase"/.exec(
      readFileSync(path.join(CASES_FOLDER, 'mid-round.db'), 'latin1'),
    ) ?? [];
  const instructor = Object.assign(instructorAt(server), { code });
  await instructor.enterClass(tokenOf('teacher'));
  const kinds = (steps) => steps.map(({ kind }) => kind).join(' ');
  expect(kinds(instructor.desk.agenda.steps)).toBe('arrive play discuss play discuss end');
  // Looking changes nothing for an older client that is still running the class.
  expect(instructor.desk).toMatchObject({ agenda: { at: 1 }, plan: { at: 3, scene: 'question' } });

  for (let at = 1; at < 5; at += 1) {
    await instructor.rule({ type: 'go', from: at, to: at + 1 });
    await instructor.until(() => instructor.desk.agenda.at === at + 1, 'the next step');
    if (at === 2) await instructor.until(() => instructor.desk.played.length === 2, 'the second game');
  }
  expect(kinds(instructor.desk.plan.steps)).toBe('arrive play discuss play discuss end');
  expect(instructor.desk.asks).toMatchObject([{ on: false, guesses: [{ student: 's1' }] }]);
});

describe('a built-in lesson as homework', () => {
  const recorded = parseLines(read('homework.jsonl')) as (Homework & { readonly id: string })[];
  const roles = isLong ? Infinity : 1;

  /** Today's page assigns the lesson, and the version-1 client `teacher` enters its class. */
  async function assignedToday({ origin }: Driver, lesson: string) {
    const instructor = instructorAt({ origin });
    await instructor.openClass();
    await instructor.teach({ type: 'assign', lesson, own: false, title: null, until: null });
    return instructor;
  }

  test.each(recorded)('a version-1 client gets the card and the results of $id', async ({ id, card, results }) => {
    const driver = await drive(VERSION_1);
    const instructor = await assignedToday(driver, id);
    const { code, token } = instructor;
    await ask(driver, 'teacher', 'enterClass', { code, token });
    const expected = { card, results: Object.fromEntries(Object.entries(results).slice(0, roles)) };
    expect(differences(expected, await doHomework(driver, code, roles), id)).toEqual([]);
  });

  test('the gradebook marks each attempt by the lesson that it played', async () => {
    const driver = await drive(VERSION_1);
    const instructor = await assignedToday(driver, 'one-general');
    const { code, token } = instructor;
    await ask(driver, 'teacher', 'enterClass', { code, token });
    await doHomework(driver, code);
    const answer = await instructor.request('gradebook', {});
    expect(answer).toMatchObject({ gradebook: { rows: [{ marks: [{ participation: 100, understanding: 100 }] }] } });
    expect(await instructor.request('results', { assignment: 1 })).toMatchObject({
      attempts: [{ lesson: { goals: { length: 3 }, questions: 0 }, result: { goals: [true, true, true] } }],
    });
    expect(await instructor.request('assignment', { code, assignment: 1 })).toMatchObject({
      assignment: { lesson: { goals: findBuiltInLesson(PROTOCOLS, 'one-general')?.goals } },
    });
  });

  test('a version-1 instructor assigns the lesson that it knows, and today’s page is sent its questions', async () => {
    const driver = await drive(VERSION_1);
    const code = await assign(driver, 'crossing');
    const { card, results } = recorded.find(({ id }) => id === 'crossing') as Homework;
    expect(await doHomework(driver, code, 1)).toMatchObject({ card, results: { P1: results['P1'] } });
    expect(await ask(driver, 'teacher', 'enterClass', { code, token: tokenOf('teacher-crossing') })).toMatchObject({
      class: { assignments: [{ lesson: { goals: card.lesson.goals, questions: card.lesson.questions.length } }] },
    });

    const page = instructorAt(driver);
    const token = tokenOf('page');
    const begun = await page.request('attempt', { code, assignment: 1, name: 'Ida', role: 'P1', token });
    const entered = await page.request('enter', { code: begun.ok ? begun.code : '', token, session: null, have: 0 });
    expect(entered).toMatchObject({ room: { lesson: { own: { questions: card.lesson.questions } } } });
  });
});

test.each(['apostrophes.db', 'apostrophes-6bffcfcf.db'])(
  'names that differ only in the apostrophe keep their own grades: %s',
  async (file) => {
    const { code, grades } = JSON.parse(read('apostrophes.json')) as { code: string; grades: object };
    const folder = temporaryFolder();
    cpSync(path.join(CASES_FOLDER, file), databaseFileIn(folder));
    // The second start reads whatever the first one stored.
    for (const start of ['first start', 'second start']) {
      const store = await openDataFolder(folder, console);
      if (typeof store === 'string') throw new Error(store);
      const server = await startServer({
        store,
        wallTime: () => RETURN_VISIT,
        judge: (text) => Promise.resolve(judgeGame(PROTOCOLS, text)),
      });
      const instructor = Object.assign(instructorAt(server), { code });
      await instructor.enterClass(tokenOf('teacher'));
      const answer = await instructor.request('gradebook', {});
      await server.close();
      if (!answer.ok) throw new Error(answer.code);
      const book = answer.gradebook;
      const columns = ['meeting_1', 'homework_1'].map((wanted) => book.columns.findIndex(({ id }) => id === wanted));
      const rows = book.rows.filter(({ name }) => name !== 'Zoe');
      const given = rows.map((row) => [row.id, columns.map((i) => cellOf(book, row, i, 'understanding').grade ?? 0)]);
      expect(Object.fromEntries(given), start).toEqual(grades);
    }
  },
);
