/**
 * npm run --silent bench -- lab
 *
 * Measures a passing `check raft` of a Python program, and the stories of the tests' faulty servers. It needs Linux and
 * python3. Prints a table, then one line of JSON.
 *
 * `passPerProgram` is a check's time relative to the program's own CPU time. `caught` counts the faulty servers that fail in the
 * scripted games, out of `bugs`. Those games were tuned on these servers, so it overstates how often an unfamiliar bug is found.
 * `SEEDS=all npm test -- test/server/programs/raft-matrix` checks the other direction: that correct servers pass.
 */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { MEGABYTE } from '#shared/files/text-file.ts';
import { buildIfStale } from '../build.ts';
import { ROOT } from '../command.ts';
import { report, type Targets } from './support/targets.ts';

const TARGETS: Targets = {
  passSeconds: {
    most: 30,
    about: 'The median time of a passing check, so that a student can run it after every change.',
  },
  peakMB: { most: 300, about: 'Resident memory of the checker and all of its processes.' },
  medianMoves: {
    most: 12,
    about: 'The median length of a failure’s trace, counting a calm or a run of like moves as one.',
  },
};

const SEEDS = ['1', '2', '3'];
const SAMPLE_MS = 250;
/** The unit of CPU times in /proc, in seconds. */
const TICK = 0.01;
const PROGRAMS = path.join(ROOT, 'test/support/programs');

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN;

interface Process {
  readonly pid: number;
  readonly parent: number;
  /** Resident memory. Pages that processes share count once for each. */
  readonly bytes: number;
  /** CPU seconds: its own, and those of its children that have ended. */
  readonly own: number;
  readonly ended: number;
}

function readProcess(pid: string): Process | [] {
  try {
    const kilobytes = /VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1] ?? 0;
    // The fields are numbered as in proc(5). The second is a name in brackets, which may contain spaces.
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8')
      .replace(/\(.*\)/s, 'name')
      .split(' ');
    const field = (number: number): number => Number(stat[number - 1]);
    const own = TICK * (field(14) + field(15));
    const ended = TICK * (field(16) + field(17));
    return { pid: Number(pid), parent: field(4), bytes: 1024 * Number(kilobytes), own, ended };
  } catch {
    // It has just ended.
    return [];
  }
}

/** A process, and then all its descendants. */
function familyOf(root: number | undefined): readonly Process[] {
  const all = readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .flatMap(readProcess);
  const from = (one: Process): readonly Process[] => [
    one,
    ...all.filter(({ parent }) => parent === one.pid).flatMap(from),
  ];
  return all.filter(({ pid }) => pid === root).flatMap(from);
}

async function passingCheck(seed: string): Promise<{ seconds: number; programSeconds: number; bytes: number }> {
  const args = ['check', 'raft', '--seed', seed, '--', 'python3', path.join(PROGRAMS, 'python/raft.py')];
  const began = performance.now();
  const child = spawn(process.execPath, [path.join(ROOT, 'dist/server/three-armies.js'), ...args], {
    cwd: tmpdir(),
    stdio: ['ignore', process.stderr, process.stderr],
  });
  let bytes = 0;
  let programSeconds = 0;
  const sampler = setInterval(() => {
    const family = familyOf(child.pid);
    bytes = Math.max(bytes, sum(family.map((one) => one.bytes)));
    programSeconds = Math.max(programSeconds, sum(family.map(({ own, ended }, i) => (i === 0 ? 0 : own) + ended)));
  }, SAMPLE_MS);
  await once(child, 'close');
  clearInterval(sampler);
  if (child.exitCode !== 0) throw new Error(`The correct program did not pass with seed ${seed}.`);
  return { seconds: (performance.now() - began) / 1000, programSeconds, bytes };
}

if (process.platform !== 'linux') {
  console.error('This bench reads /proc, so it needs Linux.');
  process.exit(1);
}
await buildIfStale();
const checks = [];
for (const seed of SEEDS) checks.push(await passingCheck(seed));

const script = [path.join(ROOT, 'tools/run.mjs'), path.join(PROGRAMS, 'raft-stories.ts')];
const stories = JSON.parse(execFileSync(process.execPath, script, { encoding: 'utf8' })) as (number | null)[];
const moves = stories.filter((count) => count !== null);

const figures = {
  passSeconds: Number(median(checks.map(({ seconds }) => seconds)).toFixed(1)),
  passPerProgram: Number(median(checks.map(({ seconds, programSeconds }) => seconds / programSeconds)).toFixed(2)),
  peakMB: Math.round(Math.max(...checks.map(({ bytes }) => bytes)) / MEGABYTE),
  bugs: stories.length,
  caught: moves.length,
  medianMoves: median(moves),
  mostMoves: Math.max(...moves),
};
console.table(figures);
report(figures, TARGETS);
