/** Runs `check` in a process of its own, so that no submission can stall the others, and ends all that it leaves behind. */
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { packageRoot } from '../../system/package-root.ts';
import { WRAPPER_VARIABLE } from '../wrapper.ts';

/** Without a sandbox, every descendant of a check inherits this variable, even one that has left its process group. */
const MARK = 'THREE_ARMIES_CHECK';
/** How long the watchdog of a killed check gets to end the program's process group. */
const WATCHDOG_MS = 250;
const MAX_SWEEPS = 100;

export interface CheckOutput {
  readonly stdout: string;
  readonly stderr: string;
}

function executable(): readonly string[] {
  const isSource = import.meta.filename.endsWith('.ts');
  const files = isSource ? ['tools/run.mjs', 'server/commands/cli.ts'] : ['dist/server/three-armies.js'];
  return files.map((file) => path.join(packageRoot(), file));
}

export async function runCheck(
  args: readonly string[],
  cwd: string,
  wrapper: readonly string[],
  kill: AbortSignal,
): Promise<CheckOutput> {
  kill.throwIfAborted();
  const id = randomUUID();
  // Detached, or Ctrl+C would reach the check first, and its death would be held against the student.
  const child = spawn(process.execPath, [...executable(), 'check', ...args], {
    cwd,
    env: { ...process.env, [MARK]: id, [WRAPPER_VARIABLE]: JSON.stringify(wrapper) },
    stdio: ['ignore', 'pipe', 'pipe'],
    detached: process.platform !== 'win32',
  });
  const output = { stdout: '', stderr: '' };
  child.stdout.setEncoding('utf8').on('data', (text: string) => (output.stdout += text));
  child.stderr.setEncoding('utf8').on('data', (text: string) => (output.stderr += text));
  const end = (): void => void child.kill('SIGKILL');
  kill.addEventListener('abort', end);
  try {
    await once(child, 'close');
    if (child.signalCode !== null) await sleep(WATCHDOG_MS);
    return output;
  } finally {
    kill.removeEventListener('abort', end);
    await sweep(`${MARK}=${id}\0`);
  }
}

/** Repeats until none is left, because a process can fork while the others are being killed. */
async function sweep(mark: string): Promise<void> {
  if (process.platform !== 'linux') return;
  for (let round = 0; round < MAX_SWEEPS; round += 1) {
    const killed = readdirSync('/proc').filter((pid) => /^\d+$/.test(pid) && killIfMarked(pid, mark));
    if (killed.length === 0) return;
    await sleep(10);
  }
}

/** Kills the whole group. A check has its own session, so the group holds only its descendants. */
function killIfMarked(pid: string, mark: string): boolean {
  try {
    if (!readFileSync(`/proc/${pid}/environ`).includes(mark)) return false;
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    const group = Number(stat.slice(stat.lastIndexOf(')')).split(' ')[3]);
    process.kill(group > 1 ? -group : Number(pid), 'SIGKILL');
    return true;
  } catch {
    // It has ended, or belongs to another user.
    return false;
  }
}
