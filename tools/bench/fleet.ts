/**
 * npm run --silent bench -- fleet
 *
 * Compares a fleet server on PostgreSQL with a single server on a file, under the same load. Both wait for the disk.
 * Then runs one server and two servers, with equal work per server. Measures the CPU time of servers and database.
 * Prints tables, then one line of JSON. Fails if the throughput on PostgreSQL is too low compared with the file.
 */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { buildIfStale } from '../build.ts';
import { freePort } from '../free-port.ts';
import { clusterIn } from '../local-postgres.ts';
import { isInstalled } from '../programs.ts';
import { Load } from './support/load.ts';
import { ours } from './support/our-board.ts';
import { cpuOf, ServerProcess } from './support/server-process.ts';
import { mediansOf, ratioOf, speedsOf, steadyP99, type Speed } from './support/speed.ts';
import { temporaryFolders } from './support/temporary-folders.ts';

const FILE = 'a file';
const POSTGRES = 'PostgreSQL';

/** The minimum throughput on PostgreSQL, as a fraction of the throughput on a file. */
const LEAST_RATIO = 0.7;

/**
 * The load on each server of a fleet. Two must fit on one core: an overloaded server times out on its database and
 * disconnects its clients, and these clients don't reconnect.
 */
const SHARE = { boards: 50, rate: 1000, seconds: 5 };
const PEOPLE_OF_BOARD = 7;

if (!isInstalled('PostgreSQL')) {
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
const onPostgres = { ...alone, name: POSTGRES, env: { ...alone.env, DATABASE_URL } };
const shares: Record<string, object> = {};

/** CPU time in microseconds: server per letter, server per idle user and second, and PostgreSQL per letter. */
async function shareOf(count: number): Promise<object> {
  const servers: ServerProcess[] = [];
  const loads: Load[] = [];
  try {
    for (let i = 0; i < count; i += 1) {
      const server = await ServerProcess.start(onPostgres);
      servers.push(server);
      loads.push(await Load.start(onPostgres, server, SHARE.boards, i * SHARE.boards));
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

/** CPU time of all PostgreSQL processes, in milliseconds. */
function databaseCpu(): number {
  const [first = ''] = readFileSync(path.join(folder, 'data/postmaster.pid'), 'utf8').split('\n');
  const isOurs = (pid: string): boolean =>
    pid === first || new RegExp(`^PPid:\\s*${first}$`, 'm').test(readFileSync(`/proc/${pid}/status`, 'utf8'));
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name) && isOurs(name))
    .reduce((sum, pid) => sum + cpuOf(pid), 0);
}

function figuresOf({ fullSpeed, atRate }: Speed): object {
  const { perSecond, cpuPerLetter } = mediansOf(fullSpeed);
  const { p50, p99 } = mediansOf(atRate);
  return { perSecond, cpuPerLetter, p50At3000: p50, p99At3000: p99 };
}

let speeds: ReadonlyMap<string, Speed>;
try {
  speeds = await speedsOf(() => [{ ...alone, name: FILE }, onPostgres], 1);
  for (const count of [1, 2]) {
    console.error(`… ${count} on one PostgreSQL`);
    shares[`${count} of many`] = await shareOf(count);
  }
} finally {
  cluster.stop();
}
const figures = Object.fromEntries([...speeds].map(([name, speed]) => [name, figuresOf(speed)]));
const spread = {
  ratio: ratioOf('perSecond', speeds.get(POSTGRES), speeds.get(FILE)),
  p99OnFile: steadyP99(speeds.get(FILE)),
  p99OnPostgres: steadyP99(speeds.get(POSTGRES)),
};
const ratio = spread.ratio.median;
console.table(figures);
console.table(spread);
console.table(shares);
console.log(`PostgreSQL carries ${ratio.toFixed(2)} of what a file does. It must be ${LEAST_RATIO} or more.`);
console.log(JSON.stringify({ ...figures, ...shares, ratio, spread }));
if (ratio < LEAST_RATIO) process.exitCode = 1;
