/** The server as it is started in earnest: a process of its own, with a database in a folder. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { BUILT_SERVER, isBuilt } from '../../tools/build.ts';
import { TEST_LIMITS } from './patience.ts';

const ROOT = path.join(import.meta.dirname, '../..');

/** Node's arguments. The built server starts in a quarter of the time. */
export const SERVER = isBuilt() ? [BUILT_SERVER] : ['tools/run.mjs', 'server/main.ts'];

/** Node's arguments for the `three-armies` command, from any folder. */
export const CLI = (isBuilt() ? ['dist/server/three-armies.js'] : ['tools/run.mjs', 'server/commands/cli.ts']).map(
  (file) => path.join(ROOT, file),
);

export interface ServerProcess {
  readonly origin: string;
  readonly pid: number;
  /** Sends a signal, and resolves with what the process ended with. */
  readonly end: (signal: 'SIGKILL' | 'SIGTERM') => Promise<{ readonly code: number | null }>;
}

/** Resolves once it says that it is ready. */
export async function startProcess(
  data: string,
  limits: object = {},
  flags: readonly string[] = [],
): Promise<ServerProcess> {
  const child = spawn(process.execPath, [...flags, ...SERVER], {
    cwd: ROOT,
    stdio: ['ignore', 'pipe', 'pipe'],
    env: {
      ...process.env,
      HOST: '127.0.0.1',
      PORT: '0',
      DATA: data,
      LIMITS: JSON.stringify({ ...TEST_LIMITS, ...limits }),
    },
  });
  const origin = await readyAt(child);
  return {
    origin,
    pid: child.pid ?? 0,
    end: async (signal) => {
      const ended = once(child, 'exit') as Promise<[number | null]>;
      child.kill(signal);
      const [code] = await ended;
      return { code };
    },
  };
}

/** Where a server listens, once it says so. */
export async function readyAt({ stdout, stderr }: ChildProcess): Promise<string> {
  let said = '';
  return new Promise((resolve, reject) => {
    const hear = (text: Buffer): void => {
      said += text.toString();
      const [origin] = /http:\/\/127\.0\.0\.1:\d+/.exec(said) ?? [];
      if (origin !== undefined) resolve(origin);
    };
    stdout?.on('data', hear);
    stderr?.on('data', hear);
    stdout?.on('end', () => {
      reject(new Error(`the server did not start: ${said}`));
    });
  });
}
