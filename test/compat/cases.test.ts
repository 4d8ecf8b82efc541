/** Stored classes in situations that the scenario misses. See README.md in this folder. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { cellOf } from '#shared/class/marks/gradebook.ts';
import { judgeGame } from '#shared/host/base/judge-game.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { instructorAt } from '../support/live-class.ts';
import { startServer } from '../support/live-server.ts';
import { RETURN_VISIT } from './driver.ts';
import { tokenOf } from './recording.ts';
import { folderWith, openCopy, openFolder } from './stored-data.ts';
import { CASES_FOLDER } from './transcript.ts';

const read = (file: string): string => readFileSync(path.join(CASES_FOLDER, file), 'utf8');

test("today's dashboard finishes a meeting that was stored in the middle of a poll", async () => {
  const store = await openCopy(path.join(CASES_FOLDER, 'mid-round.db'));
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
  expect(instructor.desk).toMatchObject({ agenda: { at: 1 }, asks: [{ on: true }] });

  for (let at = 1; at < 5; at += 1) {
    await instructor.rule({ type: 'go', from: at, to: at + 1 });
    await instructor.until(() => instructor.desk.agenda.at === at + 1, 'the next step');
    if (at === 2) await instructor.until(() => instructor.desk.played.length === 2, 'the second game');
  }
  expect(kinds(instructor.desk.agenda.steps)).toBe('arrive play discuss play discuss end');
  expect(instructor.desk.asks).toMatchObject([{ on: false, guesses: [{ student: 's1' }] }]);
});

test.each(['apostrophes.db', 'apostrophes-6bffcfcf.db'])(
  'names that differ only in the apostrophe keep their own grades: %s',
  async (file) => {
    const { code, grades } = JSON.parse(read('apostrophes.json')) as { code: string; grades: object };
    const folder = folderWith(path.join(CASES_FOLDER, file));
    // The second start reads whatever the first one stored.
    for (const start of ['first start', 'second start']) {
      const store = await openFolder(folder);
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
