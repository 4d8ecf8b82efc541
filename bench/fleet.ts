/**
 * npm run --silent bench -- fleet
 *
 * What a server of a fleet does beside one that is alone: the same letters, kept in PostgreSQL and in a file. Both wait for the disk.
 * Then one server, and two, with the same work for each: what each costs, and what the database does for them.
 * Prints tables and, last, one line of JSON. Fails where PostgreSQL carries too few letters beside the file.
 */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { buildIfStale } from '../tools/build.ts';
import { freePort } from '../tools/free-port.ts';
import { clusterIn, hasPostgres } from '../tools/local-postgres.ts';
import { Load } from './support/load.ts';
import { speedOf } from './support/measures.ts';
import { ours } from './support/our-board.ts';
import { cpuOf, ServerProcess } from './support/server-process.ts';
import { temporaryFolders } from './support/temporary-folders.ts';

const PLAN = {
  points: [
    { boards: 30, inFlight: 8 },
    { boards: 100, inFlight: 4 },
  ],
  rate: 3000,
  seconds: 2,
};

/** Of the letters a second that a server with a file carries. */
const LEAST_RATIO = 0.7;

/** For each server of several. */
const SHARE = { boards: 50, rate: 3000, seconds: 5 };
const PEOPLE_OF_BOARD = 7;

if (!hasPostgres) {
  console.error('This bench needs PostgreSQL. On Debian: apt-get install postgresql');
  process.exit(1);
}
await buildIfStale();
const newFolder = temporaryFolders('bench-fleet-');
const port = await freePort();
const folder = newFolder();
const alone = ours(newFolder());
const cluster = clusterIn(folder, port);
cluster.start();
const DATABASE_URL = `postgresql://postgres@127.0.0.1:${port}/postgres`;
const figures: Record<string, Readonly<Record<string, number>>> = {};
const shares: Record<string, object> = {};

/** Microseconds of processor time: of a server for a letter and for somebody who only sits there a second, of PostgreSQL for a letter. */
async function shareOf(count: number): Promise<object> {
  const contender = { ...alone, env: { ...alone.env, DATABASE_URL } };
  const servers: ServerProcess[] = [];
  const loads: Load[] = [];
  try {
    for (let i = 0; i < count; i += 1) {
      const server = await ServerProcess.start(contender);
      servers.push(server);
      loads.push(await Load.start(contender, server, SHARE.boards, i * SHARE.boards));
    }
    const atRate = () => Promise.all(loads.map((load) => load.atRate(SHARE.rate, 1, SHARE.seconds)));
    // The first letters are slow, while Node compiles the code.
    await atRate();
    const used = () => servers.reduce((sum, server) => sum + server.cpu(), 0);
    const before = used();
    await wait(SHARE.seconds * 1000);
    const idle = ((used() - before) * 1000) / (count * SHARE.boards * PEOPLE_OF_BOARD * SHARE.seconds);
    const databaseBefore = databaseCpu();
    const measured = await atRate();
    const letters = count * SHARE.rate * (SHARE.seconds + 1);
    return {
      cpuPerLetter: Math.round(measured.reduce((sum, one) => sum + one.cpuPerLetter, 0) / count),
      databasePerLetter: Math.round(((databaseCpu() - databaseBefore) * 1000) / letters),
      idlePerSecond: Math.round(idle),
    };
  } finally {
    for (const load of loads) load.close();
    for (const server of servers) await server.stop();
  }
}

/** Of all its processes, in milliseconds. */
function databaseCpu(): number {
  const [first = ''] = readFileSync(path.join(folder, 'data/postmaster.pid'), 'utf8').split('\n');
  const isOurs = (pid: string): boolean =>
    pid === first || new RegExp(`^PPid:\\s*${first}$`, 'm').test(readFileSync(`/proc/${pid}/status`, 'utf8'));
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name) && isOurs(name))
    .reduce((sum, pid) => sum + cpuOf(pid), 0);
}

try {
  for (const contender of [
    { ...alone, name: 'a file' },
    { ...alone, name: 'PostgreSQL', env: { ...alone.env, DATABASE_URL } },
  ]) {
    console.error(`… ${contender.name}`);
    const { best, atRate } = await speedOf(contender, PLAN);
    figures[contender.name] = {
      perSecond: Math.round(best.perSecond),
      cpuPerLetter: Math.round(best.cpuPerLetter),
      p50At3000: Math.round(atRate.p50 * 10) / 10,
      p99At3000: Math.round(atRate.p99 * 10) / 10,
    };
  }
  for (const count of [1, 2]) {
    console.error(`… ${count} on one PostgreSQL`);
    shares[`${count} of many`] = await shareOf(count);
  }
} finally {
  cluster.stop();
}
console.table(figures);
console.table(shares);
const ratio = (figures['PostgreSQL']?.['perSecond'] ?? 0) / (figures['a file']?.['perSecond'] ?? 1);
console.log(`PostgreSQL carries ${ratio.toFixed(2)} of what a file does. It must be ${LEAST_RATIO} or more.`);
console.log(JSON.stringify({ ...figures, ...shares, ratio }));
if (ratio < LEAST_RATIO) process.exitCode = 1;
