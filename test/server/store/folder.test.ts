/** The folder of the games as a server finds it at its start. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { configFrom } from '#server/config.ts';
import { openFailureMessage } from '#server/store/open-data-folder.ts';
import { SERVER, startProcess } from '../../support/server-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const ROOT = path.join(import.meta.dirname, '../../..');

/** What a server says that does not start there. */
async function refusalIn(folder: string): Promise<string> {
  const env = { ...process.env, HOST: '127.0.0.1', PORT: '0', DATA: folder };
  const child = spawn(process.execPath, SERVER, { cwd: ROOT, env });
  let said = '';
  child.stderr.on('data', (text: Buffer) => (said += text.toString()));
  expect(await once(child, 'close')).toEqual([1, null]);
  return said;
}

test('a second server on one data folder refuses to start and names the first, unless that was killed', async () => {
  const folder = temporaryFolder();
  const killed = await startProcess(folder);
  expect(await refusalIn(folder)).toMatch(
    /^Another Three Armies server is using .*: process \d+, since \d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\nStop that server, or /,
  );
  await killed.end('SIGKILL');
  const next = await startProcess(folder);
  expect(await next.end('SIGTERM')).toEqual({ code: 0 });
});

test('a data path that is a file is refused, with advice', async () => {
  const file = path.join(temporaryFolder(), 'file');
  writeFileSync(file, '');
  expect(await refusalIn(file)).toMatch(
    /the path is a file, not a folder\.\nMove the file, or choose another folder with --data/,
  );
});

test.each([
  ['ENOSPC', /the disk is full\.\nFree up some space, or choose another folder with --data/],
  ['SQLITE_FULL', /the disk is full/],
  ['EACCES', /the folder or a file in it is not writable\.\nGive this user write permission/],
  ['SQLITE_CANTOPEN', /the folder or a file in it is not writable/],
  ['SQLITE_NOTADB', /: file is not a database\.\nRestore a backup.*\n {2}three-armies restore /],
])('a start on a full disk or a bad folder says what to do: %s', (code, words) => {
  expect(openFailureMessage('/games', Object.assign(new Error('file is not a database'), { code }))).toMatch(words);
});

test('an empty DATA is refused instead of meaning the current directory', () => {
  expect(() => configFrom({ DATA: ' ' }, '/')).toThrow(/^DATA is empty\. Set it to a folder, /);
  expect(configFrom({}, '/root').data).toBe(path.join('/root', 'data'));
});
