import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { openDataFolder } from '#server/store/open-data-folder.ts';
import { newToken } from '#server/system/random-ids.ts';
import { isInstalled } from '../../../tools/programs.ts';
import { LiveInstructor } from '../../support/live-class.ts';
import { PATIENT_SERVER } from '../../support/patience.ts';
import { newDatabase } from '../../support/postgres.ts';
import { CLI, readyAt } from '../../support/server-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const run = (env) =>
  spawnSync(process.execPath, [...CLI, 'password'], { env: { ...process.env, ...env }, encoding: 'utf8' });

async function serve(settings) {
  const env = { ...process.env, ...PATIENT_SERVER, ...settings, HOST: '127.0.0.1', PORT: '0' };
  const server = spawn(process.execPath, CLI, { env });
  const stop = async () => server.kill('SIGINT') && once(server, 'exit');
  onTestFinished(stop);
  const origin = await readyAt(server);

  function openThroughProxy(password) {
    const owner = new LiveInstructor(origin, 'owner', { headers: { 'x-forwarded-for': '203.0.113.9' } });
    return owner.request('openClass', { token: newToken(), password }).finally(() => owner.close());
  }
  return { openThroughProxy, stop };
}

test('the command prints a running server’s password, which starts a class and survives a restart', async () => {
  const env = { DATA: temporaryFolder() };
  const first = await serve(env);
  const { stdout } = run(env);
  expect(stdout).toMatch(/^\w{6}-\w{6}-\w{6}\n$/);
  await first.stop();
  expect(run(env).stdout).toBe(stdout);
  expect(await (await serve(env)).openThroughProxy(stdout.trim())).toMatchObject({ ok: true });
});

test.runIf(isInstalled('PostgreSQL'))(
  'servers that start together on PostgreSQL all take the printed password',
  async () => {
    const env = { DATABASE_URL: await newDatabase() };
    const servers = await Promise.all([serve(env), serve(env)]);
    const password = run(env).stdout.trim();
    for (const { openThroughProxy } of servers) {
      expect(await openThroughProxy('a guess')).toMatchObject({ code: 'wrong-password' });
      expect(await openThroughProxy(password)).toMatchObject({ ok: true });
    }
  },
);

test('the command makes a password for a stopped server’s database that has none, and each gets its own', async () => {
  const folders = [temporaryFolder(), temporaryFolder()];
  for (const folder of folders) await (await openDataFolder(folder, console)).close();
  const [one, other, again] = [...folders, folders[0]].map((DATA) => run({ DATA }).stdout);
  expect(one).not.toBe(other);
  expect(again).toBe(one);
});

test('the command prints CLASS_PASSWORD if that is set', () => {
  expect(run({ DATA: temporaryFolder(), CLASS_PASSWORD: 'school' }).stdout).toBe('school\n');
});

test('the command creates nothing in a folder without a database, and says so', () => {
  const DATA = temporaryFolder();
  expect(run({ DATA })).toMatchObject({ status: 1, stdout: '', stderr: expect.stringContaining('no database') });
  expect(readdirSync(DATA)).toEqual([]);
});
