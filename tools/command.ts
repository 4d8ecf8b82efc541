/** Runs other programs, alone or side by side, and shows their output as it comes. */
import { spawn, type ChildProcess } from 'node:child_process';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { convertProcessSignalToExitCode } from 'node:util';

export const ROOT = path.join(import.meta.dirname, '..');

const SIGNALS = ['SIGINT', 'SIGTERM'] as const;
const running = new Set<ChildProcess>();

/** Stopping this process also stops its children. */
function stop(signal: (typeof SIGNALS)[number]): void {
  for (const child of running) child.kill(signal);
  process.exit(convertProcessSignalToExitCode(signal));
}

/** Handles signals only while a child runs. Without a handler, the signal terminates the process. */
function track(child: ChildProcess): void {
  if (running.size === 0) for (const signal of SIGNALS) process.on(signal, stop);
  running.add(child);
  child.once('close', () => {
    running.delete(child);
    if (running.size === 0) for (const signal of SIGNALS) process.off(signal, stop);
  });
}

/**
 * Resolves to the exit code, or to 1 if the program could not start or was killed. With a `label`, each line of its
 * output is prefixed, so that several programs can share the terminal.
 */
export async function run(
  command: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv = {},
  label?: string,
): Promise<number> {
  return new Promise((resolve) => {
    const child = spawn(command, args, {
      cwd: ROOT,
      stdio: label === undefined ? 'inherit' : ['ignore', 'pipe', 'pipe'],
      env: { ...process.env, ...env },
    });
    track(child);
    for (const input of [child.stdout, child.stderr]) {
      if (input !== null) createInterface({ input }).on('line', (line) => console.log(`[${label}] ${line}`));
    }
    child.on('error', (error) => {
      console.error(error.message);
      resolve(1);
    });
    // At "exit", some output may still be unread.
    child.on('close', (code) => {
      resolve(code ?? 1);
    });
  });
}

/** Runs an installed package's script with the current Node. It needs no PATH or shell, so it works on every system. */
export async function runPackage(
  file: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv = {},
  label?: string,
): Promise<number> {
  return run(process.execPath, [path.join(ROOT, 'node_modules', file), ...args], env, label);
}

export interface Step {
  readonly name: string;
  readonly run: (label?: string) => Promise<number>;
}

/** Runs one of package.json's scripts. */
export const scriptStep = (name: string): Step => ({
  name,
  run: (label) => run(process.execPath, ['--run', name], {}, label),
});

/**
 * Runs the steps two at a time, and resolves to whether all passed. It continues after a failure, so that one run shows every
 * problem, and sets the exit code.
 */
export async function runAll(steps: readonly Step[]): Promise<boolean> {
  const waiting = steps.values();
  const codes: number[] = [];
  const runLane = async (): Promise<void> => {
    for (const step of waiting) {
      const start = performance.now();
      console.log(`[${step.name}] started`);
      const code = await step.run(steps.length > 1 ? step.name : undefined);
      const seconds = Math.round((performance.now() - start) / 1000);
      console.log(`[${step.name}] ${code === 0 ? 'passed' : 'FAILED'} in ${seconds} s`);
      if (code !== 0) process.exitCode = 1;
      codes.push(code);
    }
  };
  await Promise.all([runLane(), runLane()]);
  return codes.every((code) => code === 0);
}
