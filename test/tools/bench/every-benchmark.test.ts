/** A benchmark breaks silently when the product changes, so each one runs to its end here. Its figures aren't checked. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { globSync } from 'node:fs';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { beforeAll, expect, test } from 'vitest';
import { buildIfStale } from '../../../tools/build.ts';
import { ROOT } from '../../../tools/command.ts';
import { isInstalled } from '../../../tools/programs.ts';

const SMALLEST = {
  battle: '1',
  capacity: '--classes 1 --seconds 5',
  class: '--students 40 --seconds 5',
  march: '2',
  room: '--quick',
  seat: '--seconds 5',
  session: '24',
  stored: '1',
  teaching: '1',
  term: '4 1',
  versus: '1',
};

const CAN_RUN = {
  course: isInstalled('Chromium'),
  fleet: isInstalled('PostgreSQL'),
  lab: isInstalled('Python'),
  page: isInstalled('Chromium'),
  raft: isInstalled('Chromium'),
  replay: isInstalled('Chromium'),
  seat: isInstalled('Chromium'),
  session: isInstalled('Chromium'),
};

beforeAll(buildIfStale);

for (const file of globSync('tools/bench/*.ts', { cwd: ROOT }).sort()) {
  const name = path.basename(file, '.ts');
  // Most of them read their servers' CPU time from /proc.
  const canRun = process.platform === 'linux' && (CAN_RUN[name] ?? true);

  test.runIf(canRun)(`bench -- ${name} ends with its results`, async ({ signal }) => {
    const args = ['tools/run.mjs', 'tools/bench.ts', name, ...(SMALLEST[name]?.split(' ') ?? [])];
    const bench = spawn(process.execPath, args, { cwd: ROOT, signal });
    const [output, errors] = await Promise.all([text(bench.stdout), text(bench.stderr), once(bench, 'exit')]);
    // The exit code isn't checked either, because it may depend on the machine's speed.
    expect(output.trimEnd().split('\n').at(-1), errors).toMatch(/^\[?\{"/);
  });
}
