/** Runs a benchmarked server as a child process on its own core. Needs Linux, because it reads /proc. */
import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { WebSocket } from 'ws';
import type { Contender } from './contender.ts';

/** All contenders get the same settings of V8 as the product. */
const FLAGS = ['--max-semi-space-size=32', '--v8-pool-size=1'];

/** The server's CPU core. This process moves to another core. Null without a second core or without taskset. */
export const serverCore = takeCores();

function takeCores(): string | null {
  const allowed = /^Cpus_allowed_list:\s*(.+)$/m.exec(readFileSync('/proc/self/status', 'utf8'))?.[1] ?? '';
  const cores = allowed.split(/[-,]/);
  const server = cores[0] ?? '';
  const load = cores.at(-1) ?? server;
  const moved = server !== load && spawnSync('taskset', ['-a', '-c', '-p', load, String(process.pid)]).status === 0;
  if (!moved) console.error('Not pinned: that takes two cores and taskset. Server and load disturb each other.');
  return moved ? server : null;
}

function onServerCore(command: readonly string[]): [string, string[]] {
  const [program = '', ...rest] = serverCore === null ? command : ['taskset', '-c', serverCore, ...command];
  return [program, rest];
}

/** Starts this many processes that compete for the server's core, until the result is called or this process ends. */
export function keepCoreBusy(processes: number): () => void {
  const loop = onServerCore(['sh', '-c', `while kill -0 ${process.pid}; do :; done`]);
  const children = Array.from({ length: processes }, () => spawn(...loop, { stdio: 'ignore' }));
  return () => children.forEach((child) => child.kill());
}

/** Ends this process with advice, unless the checkout has a built server. */
export function requireBuilt(checkout: string): void {
  if (existsSync(path.join(checkout, 'dist/server/main.js'))) return;
  console.error(`${checkout} has no built server. Run "npm run build" there first.`);
  process.exit(2);
}

/** Imports a module of a checkout whose server is to be measured. */
export async function importFrom<Module>(checkout: string, file: string): Promise<Module> {
  requireBuilt(checkout);
  return (await import(pathToFileURL(path.resolve(checkout, file)).href)) as Module;
}

export interface StartedCheckout {
  readonly server: ServerProcess;
  /** The wire version that its own pages send. */
  readonly version: number;
  /** Whether its dashboard asks for lean traffic, which came after release 0.11.0. */
  readonly isLean: boolean;
}

/** Starts the built server of a checkout. */
export async function startCheckout(checkout: string, env: Contender['env']): Promise<StartedCheckout> {
  const { WIRE_VERSION } = await importFrom<{ readonly WIRE_VERSION: number }>(checkout, 'shared/wire/wire.ts');
  const command = [path.resolve(checkout, 'dist/server/main.js')];
  const server = await ServerProcess.start({ name: checkout, command, env: { LOG_LEVEL: 'warn', ...env } });
  return { server, version: WIRE_VERSION, isLean: existsSync(path.resolve(checkout, 'server/socket/outlet.ts')) };
}

export class ServerProcess {
  readonly port: number;
  readonly #child: ChildProcess;
  readonly #inspector: string | null;

  private constructor(child: ChildProcess, port: number, inspector: string | null) {
    this.#child = child;
    this.port = port;
    this.#inspector = inspector;
  }

  /** `inspect` enables `collectGarbage`. */
  static async start(contender: Omit<Contender, 'board'>, inspect = false): Promise<ServerProcess> {
    const flags = [...FLAGS, ...(inspect ? ['--inspect=127.0.0.1:0'] : [])];
    const loader = contender.command.some((part) => part.endsWith('.ts')) ? ['tools/run.mjs'] : [];
    const node = [process.execPath, ...flags, ...loader, ...contender.command];
    const child = spawn(...onServerCore(node), {
      env: { ...process.env, NODE_ENV: 'production', HOST: '127.0.0.1', PORT: '0', ...contender.env },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    const kill = (): void => void child.kill('SIGKILL');
    process.once('exit', kill);
    child.once('exit', () => process.off('exit', kill));
    let said = '';
    return new Promise((resolve, reject) => {
      const listen = (chunk: Buffer): void => {
        said += chunk.toString();
        const port = /http:\/\/127\.0\.0\.1:(\d+)/.exec(said)?.[1];
        const inspector = /ws:\/\/\S+/.exec(said)?.[0] ?? null;
        if (port === undefined || (inspect && inspector === null)) return;
        child.stdout.off('data', listen).resume();
        // With an inspector, stderr only says who connects to it.
        if (inspect) child.stderr.off('data', listen).resume();
        else child.stderr.off('data', listen).pipe(process.stderr);
        resolve(new ServerProcess(child, Number(port), inspector));
      };
      child.stdout.on('data', listen);
      child.stderr.on('data', listen);
      child.once('exit', () => {
        reject(new Error(`${contender.name} does not start:\n${said}`));
      });
    });
  }

  /** Processor time of all its threads so far, in milliseconds. */
  cpu(): number {
    return cpuOf(String(this.#child.pid));
  }

  /** Resident memory in KiB. `VmHWM` is the most that it has been. */
  memory(field: 'VmRSS' | 'VmHWM' = 'VmRSS'): number {
    return Number(new RegExp(`^${field}:\\s*(\\d+)`, 'm').exec(read(`/proc/${this.#child.pid}/status`))?.[1]);
  }

  async collectGarbage(): Promise<void> {
    const socket = new WebSocket(this.#inspector ?? '');
    await new Promise<void>((resolve, reject) => {
      socket.once('error', reject);
      socket.once('open', () => {
        socket.send('{"id":1,"method":"HeapProfiler.collectGarbage"}');
      });
      socket.on('message', () => {
        resolve();
      });
    });
    socket.close();
  }

  async stop(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    if (this.#child.exitCode !== null || this.#child.signalCode !== null) return;
    const gone = new Promise((resolve) => this.#child.once('exit', resolve));
    this.#child.kill(signal);
    await gone;
  }
}

/** Processor time of all threads of a process so far, in milliseconds. */
export function cpuOf(pid: string): number {
  const tasks = `/proc/${pid}/task`;
  const nanoseconds = readdirSync(tasks).map((task) => Number(read(`${tasks}/${task}/schedstat`).split(' ')[0]));
  return nanoseconds.reduce((sum, time) => sum + time, 0) / 1e6;
}

/** A thread may end while its file is read; then it counts as nothing. */
function read(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return '0';
  }
}
