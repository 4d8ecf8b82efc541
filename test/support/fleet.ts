/** Three servers as processes of their own, on one PostgreSQL and behind nginx. Each can be treated badly. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { onTestFinished } from 'vitest';
import { LIMITS } from '#server/limits/limits.ts';
import type { Cluster } from '../../tools/local-postgres.ts';
import { freePort } from '../../tools/free-port.ts';
import { badLineTo, type BadLine } from './bad-line.ts';
import { metricAt } from './eventually.ts';
import { startBalancer, type Balancer } from './nginx.ts';
import { TEST_LIMITS } from './patience.ts';
import { CLASS_PASSWORD } from './playing-class.ts';
import { newCluster } from './postgres.ts';
import { readyAt, SERVER } from './server-process.ts';

const ROOT = path.join(import.meta.dirname, '../..');

export class FleetServer {
  readonly origin: string;
  readonly #env: NodeJS.ProcessEnv;
  /** To the database. */
  readonly line: BadLine;
  #process: ChildProcess | null = null;

  constructor(port: number, settings: NodeJS.ProcessEnv, line: BadLine) {
    this.origin = `http://127.0.0.1:${port}`;
    this.#env = { ...process.env, ...settings, HOST: '127.0.0.1', PORT: String(port) };
    this.line = line;
  }

  async start(): Promise<void> {
    this.#process = spawn(process.execPath, SERVER, { cwd: ROOT, stdio: ['ignore', 'pipe', 'pipe'], env: this.#env });
    await readyAt(this.#process);
  }

  signal(signal: 'SIGSTOP' | 'SIGCONT'): void {
    this.#process?.kill(signal);
  }

  async end(signal: 'SIGKILL' | 'SIGTERM'): Promise<void> {
    if (this.#process === null) return;
    const ended = once(this.#process, 'exit');
    this.#process.kill(signal);
    await ended;
    this.#process = null;
  }
}

export interface Fleet {
  /** Where those with this home are led. */
  readonly at: (home: string) => string;
  /** The server that has the most people now. */
  readonly busiest: () => Promise<FleetServer>;
  readonly database: Cluster;
}

/** It ends with the test. Its timeouts are those of the documents, times `slowness`. */
export async function startFleet(folder: string, slowness: number): Promise<Fleet> {
  const limits = { ...TEST_LIMITS, pongMs: LIMITS.pongMs * slowness, databaseMs: LIMITS.databaseMs * slowness };
  const cluster = await newCluster(path.join(folder, 'postgres'));
  const database = new URL(cluster.address);
  const servers: FleetServer[] = [];
  for (let i = 0; i < 3; i += 1) {
    const line = await badLineTo(Number(database.port));
    const address = database.href.replace(database.port, String(line.port));
    const settings = { DATABASE_URL: address, CLASS_PASSWORD, LIMITS: JSON.stringify(limits) };
    servers.push(new FleetServer(await freePort(), settings, line));
  }
  let nginx: Balancer | null = null;
  onTestFinished(async () => {
    await nginx?.end();
    await Promise.all(servers.map((server) => server.end('SIGKILL')));
    for (const { line } of servers) line.close();
    cluster.stop();
  });
  await Promise.all(servers.map((server) => server.start()));
  nginx = await startBalancer(
    servers.map(({ origin }) => origin),
    path.join(folder, 'nginx'),
    (ms) => ms * slowness,
  );
  const { origin: address } = nginx;
  return {
    at: (home) => `${address}?home=${home}`,
    busiest: async () => {
      const people = await Promise.all(servers.map(({ origin }) => metricAt(origin, 'sockets')));
      const [first] = [...servers].sort(
        (a, b) => (people[servers.indexOf(b)] ?? 0) - (people[servers.indexOf(a)] ?? 0),
      );
      if (first === undefined) throw new Error('there is no server');
      return first;
    },
    database: cluster,
  };
}
