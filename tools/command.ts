/** Running other programs, and saying what runs. */
import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { constants } from 'node:os';
import path from 'node:path';

export const ROOT = path.join(import.meta.dirname, '..');

const SIGNALS = ['SIGINT', 'SIGTERM'] as const;
const running = new Set<ChildProcess>();

/** Whoever stops this program stops what it runs. */
function stop(signal: (typeof SIGNALS)[number]): void {
  for (const child of running) child.kill(signal);
  process.exit(128 + constants.signals[signal]);
}

/** What listens to no signal ends by it: nothing is heard while nothing runs. */
function follow(child: ChildProcess): void {
  if (running.size === 0) for (const signal of SIGNALS) process.on(signal, stop);
  running.add(child);
  child.once('close', () => {
    running.delete(child);
    if (running.size === 0) for (const signal of SIGNALS) process.off(signal, stop);
  });
}

/**
 * Runs to the end; resolves to the exit code, 1 if it could not start or was killed. Its output is ours, or is kept for
 * later where other programs run at the same time.
 */
export async function run(
  command: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv = {},
  kept?: Buffer[],
): Promise<number> {
  return new Promise((resolve) => {
    const child = spawn(command, args, {
      cwd: ROOT,
      stdio: kept === undefined ? 'inherit' : ['ignore', 'pipe', 'pipe'],
      env: { ...process.env, ...env },
    });
    follow(child);
    for (const stream of [child.stdout, child.stderr]) stream?.on('data', (chunk: Buffer) => kept?.push(chunk));
    child.on('error', (error) => {
      kept?.push(Buffer.from(`${error.message}\n`));
      resolve(1);
    });
    // Not "exit": by then the last of the output may still be on its way.
    child.on('close', (code) => {
      resolve(code ?? 1);
    });
  });
}

/** Node's flags for programs that live for a minute while all cores are busy. They save about a tenth of the processor time. */
export const SHORT_RUN = [
  '--no-turbo-inlining',
  '--single-threaded-gc',
  '--max-semi-space-size=64',
  '--initial-old-space-size=512',
];

/** Runs the JavaScript of an installed package with this very Node: no PATH, no shell, the same on every system. */
export async function runPackage(
  file: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv = {},
  kept?: Buffer[],
): Promise<number> {
  return run(process.execPath, [...SHORT_RUN, path.join(ROOT, 'node_modules', file), ...args], env, kept);
}

export interface Step {
  readonly name: string;
  /** With `kept`, what it says goes there and nowhere else. */
  readonly run: (kept?: Buffer[]) => Promise<number>;
}

export const packageStep = (name: string, file: string, args: readonly string[], env?: NodeJS.ProcessEnv): Step => ({
  name,
  run: (kept) => runPackage(file, args, env, kept),
});

/**
 * Runs every step even after one failed, so that one look shows all that is wrong; the names of those that failed. With
 * several lanes each takes the next step as soon as it is free, and what a step says is shown in one piece, when it ends.
 */
export async function runAll(steps: readonly Step[], lanes = 1): Promise<readonly string[]> {
  // Linux then switches less often between all that this starts, which saves a twentieth. Elsewhere nothing happens.
  if (lanes > 1) spawnSync('chrt', ['--batch', '--pid', '0', String(process.pid)]);
  const failed: string[] = [];
  const waiting = steps.values();
  const runLane = async (): Promise<void> => {
    for (const step of waiting) {
      const start = performance.now();
      const kept: Buffer[] | undefined = lanes > 1 ? [] : undefined;
      if (kept === undefined) console.error(`\n— ${step.name}`);
      const code = await step.run(kept);
      if (kept !== undefined) console.error(`\n— ${step.name}\n${Buffer.concat(kept).toString()}`);
      console.error(`  ${code === 0 ? 'ok' : 'FAILED'}, ${((performance.now() - start) / 1000).toFixed(1)} s`);
      if (code !== 0) failed.push(step.name);
    }
  };
  await Promise.all(Array.from({ length: lanes }, runLane));
  return failed;
}
