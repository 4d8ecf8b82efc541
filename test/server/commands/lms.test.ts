import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { isInstalled } from '../../../tools/programs.ts';
import { PATIENT_SERVER } from '../../support/patience.ts';
import { newDatabase } from '../../support/postgres.ts';
import { CLI, readyAt } from '../../support/server-process.ts';
import { StandInLms } from '../../support/stand-in-lms.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** It doesn't block, because the stand-in LMS runs in this process. */
const run = (env, ...args) =>
  new Promise<string>((resolve) => {
    execFile(process.execPath, [...CLI, ...args], { env: { ...process.env, ...env } }, (_, out, err) =>
      resolve(out + err),
    );
  });

async function serve(settings) {
  const server = spawn(process.execPath, CLI, {
    env: { ...process.env, ...PATIENT_SERVER, ...settings, HOST: '127.0.0.1', PORT: '0' },
  });
  onTestFinished(async () => server.kill('SIGINT') && once(server, 'exit'));
  return readyAt(server);
}

async function register(env, origin: string): Promise<void> {
  const lms = await new StandInLms().start();
  onTestFinished(() => lms.close());
  const [address] = /http\S+register\S+/.exec(await run(env, 'lms', 'invite', `${lms.origin}/course`, '--url', origin));
  expect((await fetch(lms.registrationAddress(address))).status).toBe(200);
}

const keysAt = (origin: string) => fetch(`${origin}/lti/keys`).then((answer) => (answer.ok ? answer.json() : null));

test('an LMS is invited while the server runs, a backup keeps it and its key, and removing it withdraws both', async () => {
  const env = { DATA: temporaryFolder() };
  const origin = await serve(env);
  await register(env, origin);
  const keys = await keysAt(origin);
  expect(keys.keys).toHaveLength(1);

  const file = path.join(temporaryFolder(), 'backup.db');
  const restored = { DATA: temporaryFolder() };
  await run(env, 'backup', file);
  await run(restored, 'restore', file);
  expect(await keysAt(await serve(restored))).toEqual(keys);

  const [, id] = /^ {2}(\w{6}) {2}http/m.exec(await run(env, 'lms', 'list'));
  await run(env, 'lms', 'remove', id);
  expect(await keysAt(origin)).toBeNull();
});

test('adding an LMS by hand a second time changes it, and each mistake says what to do', async () => {
  const env = { DATA: temporaryFolder(), PUBLIC_URL: 'https://paxos.example.edu' };
  await serve(env);
  const urls = ['auth', 'token', 'keys'].flatMap((name) => [`--${name}-url`, `https://lms.example.edu/${name}`]);
  const add = (...more) => run(env, 'lms', 'add', '--issuer', 'https://lms.example.edu', ...urls, ...more);
  expect(await add()).toContain('--client-id is missing');
  expect(await add('--client-id', 'c')).toContain('https://paxos.example.edu/lti/login');
  expect(await add('--client-id', 'c', '--deployment', '1, 2')).toMatch(/^Changed:.*deployment 1, 2/s);
  expect(await run(env, 'lms', 'invite', 'http://lms.example.edu')).toContain('must begin with https://');
  expect(await run({ DATA: env.DATA }, 'lms', 'invite', 'https://lms.example.edu')).toContain('Set PUBLIC_URL');
  expect(await run(env, 'lms', 'remove', 'NOBODY')).toContain('use list');
});

test.runIf(isInstalled('PostgreSQL'))('servers that share PostgreSQL have the same registration and key', async () => {
  const env = { DATABASE_URL: await newDatabase() };
  const origins = await Promise.all([serve(env), serve(env)]);
  await register(env, origins[0]);
  const [first, second] = await Promise.all(origins.map(keysAt));
  expect([first.keys.length, second]).toEqual([1, first]);
});
