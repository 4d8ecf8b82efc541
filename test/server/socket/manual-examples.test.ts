/** The programs in the wire reference work as they are printed, against a real server. */
import { execFile } from 'node:child_process';
import { appendFileSync, readFileSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { LiveStudent } from '../../support/live-class.ts';
import { LivePlayer } from '../../support/live-player.ts';
import { startServer, type LiveServer } from '../../support/live-server.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const ROOT = path.join(import.meta.dirname, '../../..');
const DASHBOARD = /^Dashboard: .*\/desk\/(\w+)#(.+)$/m;

let server: LiveServer;
beforeEach(async () => {
  server = await startServer();
});
afterEach(async () => {
  await server.close();
});

function examplesIn(page) {
  const text = readFileSync(path.join(ROOT, `docs/reference/${page}.md`), 'utf8');
  return text.replaceAll('http://localhost:3000', server.origin).match(/(?<=```js\n)[^]*?(?=```\n)/g);
}

/** Saves each example in the file that its first line names, and returns a function that runs one of those files. */
function save(examples) {
  const cwd = temporaryFolder();
  symlinkSync(path.join(ROOT, 'node_modules'), path.join(cwd, 'node_modules'), 'junction');
  for (const example of examples) appendFileSync(path.join(cwd, /[\w-]+\.mjs/.exec(example)[0]), example);
  return async (...command) => (await promisify(execFile)(process.execPath, command, { cwd })).stdout;
}

test('the first request opens a room', async () => {
  const [opening] = examplesIn('protocol');
  expect(await save([opening])('first.mjs')).toMatch(/ok: true,\s+code: '\w{6}',\s+token: '[\w-]{32}'/);
});

test('the first move is answered with a promise', async () => {
  const [opening, move] = examplesIn('protocol');
  const run = save([opening.replace('socket.close();', ''), move]);
  expect(await run('first.mjs')).toMatch(/to: 'P1',[^}]*kind: 'promise',\s+accepted: null/);
});

test('a script sets up a class, and another reads the mark of the student who has done the homework', async () => {
  const run = save(examplesIn('scripting-a-class'));
  const printed = await run('set-up.mjs');
  const [, code, token] = DASHBOARD.exec(printed);
  const [, link] = new RegExp(`^Ada Lovelace: .*/class/${code}#(.+)$`, 'm').exec(printed);

  const ada = new LiveStudent(server.origin, 'Ada');
  const browser = newToken();
  await ada.request('signIn', { code, token: browser, by: { kind: 'link', secret: link } });
  await ada.enterClass(code, browser);
  expect(ada.desk).toMatchObject({ className: 'Distributed Systems', homework: [{ title: 'Week 1' }] });

  const sheet = { code, assignment: 1, token: browser };
  await ada.request('beginWorksheet', sheet);
  const send = async (command) => (await ada.request('worksheet', { ...sheet, command })).worksheet.quiz;
  let quiz;
  do {
    const { current } = await send({ type: 'pose' });
    quiz = await send({ type: 'pick', question: current.id, option: current.question.options[0].id });
  } while (quiz.answered < quiz.size);
  ada.close();

  const points = Math.max(0, quiz.right - (6 - quiz.right) / 3);
  const understanding = Math.round((100 * points) / 6);
  expect(await run('marks.mjs', code, token)).toBe(
    `Ada Lovelace, homework_1: ${understanding}\nLi Wei, homework_1: pending\n`,
  );
});

test('the script that reads marks prints an override, an excuse and unassigned homework as the gradebook shows them', async () => {
  const run = save(examplesIn('scripting-a-class'));
  const [, code, token] = DASHBOARD.exec(await run('set-up.mjs'));

  const instructor = new LivePlayer(server.origin, 'instructor');
  await instructor.request('enterClass', { code, token });
  const command = { type: 'assign', title: null, until: null, lesson: 'crossing', own: false, records: ['r1'] };
  await instructor.request('teach', { id: 'second-homework', command });
  for (const [record, adjustment] of Object.entries({ r1: { understanding: 55 }, r2: { excused: true } }))
    await instructor.request('records', { command: { type: 'adjust', record, columns: ['homework_1'], adjustment } });
  instructor.close();

  expect((await run('marks.mjs', code, token)).trim().split('\n')).toEqual([
    'Ada Lovelace, homework_1: 55',
    'Ada Lovelace, homework_2: pending',
    'Li Wei, homework_1: excused',
    'Li Wei, homework_2: unassigned',
  ]);
});
