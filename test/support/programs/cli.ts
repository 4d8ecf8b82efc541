/** Runs the lab's commands as their users do, and finds the processes that they leave behind. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { PATIENCE_MS } from '../patience.ts';
import { CLI } from '../server-process.ts';

export const PATIENT = [`--startup=${PATIENCE_MS / 1000}`, `--per-line=${PATIENCE_MS / 1000}`];

/** A check starts hundreds of programs that use no network. Reading extra certificates would double Node's start-up time. */
export const LAB_ENV = { ...process.env, NODE_EXTRA_CA_CERTS: undefined };

/** A program can add its process ids to the file that `$PIDS` names. */
export function start(cwd, ...args) {
  const env = { ...LAB_ENV, PIDS: path.join(cwd, 'pids') };
  const child = spawn(process.execPath, [...CLI, ...args], { cwd, env });
  const output = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr']) child[name].on('data', (text) => (output[name] += text));
  return { child, output, ended: once(child, 'close').then(([code]) => ({ code, ...output })) };
}

export async function checkIn(cwd, ...args) {
  const ended = await start(cwd, 'check', '--json', ...args).ended;
  return { ...ended, summary: JSON.parse(ended.stdout.trim().split('\n').at(-1) || 'null') };
}

export function pidsIn(cwd) {
  const file = path.join(cwd, 'pids');
  return (existsSync(file) ? readFileSync(file, 'utf8').match(/\d+/g) : null) ?? [];
}

export function isAlive(pid) {
  try {
    // A killed process stays listed as a zombie until something reaps it.
    process.kill(Number(pid), 0);
    return !/\) Z/.test(process.platform === 'linux' ? readFileSync(`/proc/${pid}/stat`, 'utf8') : '');
  } catch {
    return false;
  }
}
