/** One person does everything that anybody may, as fast as it goes, while a class of forty plays on a small server. */
import { spawn } from 'node:child_process';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { HostileClient } from '../../../tools/bench/support/hostile-client.ts';
import { PlayingClass } from '../../../tools/bench/support/playing-class.ts';
import { LIMITS } from '#server/limits/limits.ts';
import { SHARES } from '#shared/wire/shares.ts';
import { PATIENCE_MS } from '../../support/patience.ts';
import { isLong } from '../../support/seeds.ts';
import { startProcess } from '../../support/server-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { requestSchemas } from '#shared/wire/schemas.ts';

const REQUESTS = requestSchemas(PROTOCOLS);

const STUDENTS = 40;
const MEGABYTE = 1024 * 1024;
const HEAP_MB = 256;
const EVERYTHING = [...Object.keys(REQUESTS), ...Object.keys(SHARES), 'largest fork', 'usual fork'];

async function classOnSmallServer() {
  const data = temporaryFolder();
  // With less than it needs, the process would end.
  const defaults = Object.fromEntries(Object.entries(LIMITS).filter(([, limit]) => limit !== Infinity));
  const server = await startProcess(data, { ...defaults, pongMs: PATIENCE_MS }, [`--max-old-space-size=${HEAP_MB}`]);
  onTestFinished(() => void server.end('SIGKILL'));
  const port = Number(new URL(server.origin).port);
  return { data, port, pid: server.pid, playing: await PlayingClass.begin(port, STUDENTS) };
}

test('while a hostile client is served every kind of request, no move of a class is refused', async () => {
  const { port, playing } = await classOnSmallServer();
  const hostile = new HostileClient(port, playing.code, 1);
  const missing = () => EVERYTHING.filter((kind) => !hostile.served.has(kind));
  const end = performance.now() + 2 * PATIENCE_MS;
  while (missing().length > 0 && performance.now() < end) await playing.play(1, 200);
  await hostile.stop();
  playing.close();
  expect(missing()).toEqual([]);
  expect(playing.refusals).toEqual([]);
});

test('under a lasting attack, memory and disk stay bounded, and no move of the class is refused', async () => {
  const { data, port, pid, playing } = await classOnSmallServer();
  // In its own process, so that it doesn't slow down the class's clients.
  const args = ['tools/run.mjs', 'tools/bench/hostile.ts', '--hostile', String(port), playing.code];
  const hostile = spawn(process.execPath, args, { stdio: 'ignore' });
  onTestFinished(() => void hostile.kill('SIGKILL'));
  await playing.play(isLong ? 120 : 20, 1000);
  playing.close();
  expect(hostile.exitCode).toBeNull();
  expect(playing.refusals).toEqual([]);

  const disk = readdirSync(data).reduce((sum, file) => sum + statSync(path.join(data, file)).size, 0);
  expect(disk).toBeLessThan(300 * MEGABYTE);
  if (process.platform === 'linux') {
    const most = Number(/^VmHWM:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1024;
    // The store and the judge have threads with heaps of their own.
    expect(most).toBeLessThan(3 * HEAP_MB);
  }
});
