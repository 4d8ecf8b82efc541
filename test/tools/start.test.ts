/** npm start as people run it: it builds what is stale, and serves. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { LIMITS } from '#server/limits/limits.ts';
import { freePort } from '../../tools/free-port.ts';
import { isLong } from '../support/seeds.ts';
import { readyAt } from '../support/server-process.ts';
import { measureSlowness } from '../support/slowness.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const ROOT = path.join(import.meta.dirname, '../..');

/** It gets a process group of its own, as a command in a terminal does. */
const start = (env: Readonly<Record<string, string>> = {}, args: readonly string[] = []) =>
  spawn('npm', ['start', ...args], {
    cwd: ROOT,
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe'],
    env: {
      ...process.env,
      LIMITS: JSON.stringify({ stopMs: LIMITS.stopMs * measureSlowness() }),
      HOST: '127.0.0.1',
      PORT: '0',
      DATA: ':memory:',
      ...env,
    },
  });

test('npm start runs a server that uses under 250 MB, and SIGTERM to npm stops it in order', async () => {
  const npm = start();
  onTestFinished(() => void npm.kill());
  const origin = await readyAt(npm);
  expect((await fetch(`${origin}/healthz`)).status).toBe(200);
  // No builder or loader has left its work in memory.
  const metrics = await (await fetch(`${origin}/metrics`)).text();
  const megabytes = Number(/^process_resident_memory_bytes (\d+)$/m.exec(metrics)?.[1]) / 2 ** 20;
  expect(megabytes).toBeLessThan(250);
  const printed = text(npm.stdout);
  npm.kill('SIGTERM');
  expect(await printed).toContain('Three Armies has stopped.');
  await expect(fetch(`${origin}/healthz`)).rejects.toThrow();
});

test('the exit code is that of the server', async () => {
  expect(await once(start({ PORT: 'nowhere' }), 'exit')).toEqual([1, null]);
});

const SIGNALS = ['SIGTERM', 'SIGINT'];

test.each(isLong ? Array.from({ length: 20 }, (_, i) => SIGNALS[i % 2]) : ['SIGINT'])(
  '%s sent to the whole process group, which npm forwards again, stops the server cleanly',
  async (signal) => {
    const port = await freePort();
    const options = ['--port', String(port), '--data', temporaryFolder(), '--public-url', 'https://paxos.example.org'];
    const npm = start({}, ['--', ...options]);
    onTestFinished(() => void npm.kill());
    let printed = '';
    npm.stdout.on('data', (chunk) => (printed += chunk));
    expect(await readyAt(npm)).toBe(`http://127.0.0.1:${port}`);
    process.kill(-Number(npm.pid), signal);
    await once(npm, 'close');
    expect(printed).toMatch(/Students can use: https:\/\/paxos.example.org\n.*Games are stored.*has stopped/s);
  },
);

test.each([
  [['--', '--prot', '3001'], 'Unknown option "--prot"'],
  [['--port=3001'], 'Put -- before the options'],
])('npm start %j is refused', async (args, advice) => {
  const npm = start({}, args);
  onTestFinished(() => void npm.kill());
  const [printed, [code]] = await Promise.all([text(npm.stderr), once(npm, 'exit')]);
  expect([code, printed]).toEqual([2, expect.stringContaining(advice)]);
});
