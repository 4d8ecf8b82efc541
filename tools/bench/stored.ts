/**
 * npm run --silent bench -- stored [CLASSES]
 *
 * Measures what stored classes cost a server while nobody opens them. It teaches one class of 30 students for ten weeks, and
 * fills a data folder with 1, 10 and 100 copies of it. Prints a table, then one line of JSON. It needs a build, and 3 GB of disk.
 *
 * A restart lasts from the signal until the new server listens. A move is a commit that is made while a sweep runs.
 */
import { statSync } from 'node:fs';
import type { ServerStore } from '#shared/host/base/store.ts';
import { databaseFileIn } from '#server/store/open-data-folder.ts';
import { sqliteStore } from '#server/store/sqlite-store.ts';
import { storeInThread } from '#server/store/store-in-thread.ts';
import { InProcessServer } from './support/in-process-server.ts';
import { startCheckout } from './support/server-process.ts';
import { storedClass } from './support/stored-class.ts';
import { report, type Targets } from './support/targets.ts';
import { temporaryFolders } from './support/temporary-folders.ts';

const TARGETS: Targets = {
  restartGrowth: { most: 2, about: 'An orderly restart with the most classes, relative to one with a single class.' },
  sweepGrowth: { most: 2, about: 'The same for a sweep with nothing due.' },
  moveMs: { most: 50, about: 'The longest that a move has waited during such a sweep.' },
};

const MOST = Number(process.argv[2] ?? 100);
const STUDENTS = 30;
const MEETINGS = 10;
const RESTARTS = 5;
const SWEEPS = 201;

const rounded = (number: number): number => Number(number.toFixed(2));
const median = (numbers: readonly number[]): number => numbers.toSorted((a, b) => a - b)[numbers.length >> 1] ?? NaN;

async function timed(work: () => Promise<unknown>): Promise<number> {
  const began = performance.now();
  await work();
  return performance.now() - began;
}

async function repeated(times: number, work: () => Promise<unknown>): Promise<number> {
  const all: number[] = [];
  while (all.length < times) all.push(await timed(work));
  return median(all);
}

/** The longest wait of the moves that are made, one after another, until `work` is done. */
async function longestMove(store: ServerStore, work: Promise<unknown>): Promise<number> {
  const stream = 'session/moves';
  const state = { isDone: false };
  const done = work.finally(() => (state.isDone = true));
  let longest = 0;
  for (let after = 0; !state.isDone; after += 1)
    longest = Math.max(longest, await timed(() => store.commit([{ stream, after, lines: ['{}'], commands: [] }])));
  await done;
  await store.remove(stream);
  return longest;
}

async function timeSweeps(folder: string) {
  const store = await storeInThread(databaseFileIn(folder));
  const { host } = new InProcessServer('stored', store);
  async function sweep(): Promise<void> {
    const [deleted] = await Promise.all([host.deleteOld(), store.scrub?.()]);
    if (deleted.length > 0) throw new Error(`A sweep deleted ${deleted.join(', ')}.`);
  }
  const firstSweepMs = await timed(sweep);
  const sweepMs = await repeated(SWEEPS, sweep);
  const moveMs = await longestMove(store, repeated(SWEEPS, sweep));
  await host.stop();
  await store.close();
  return { firstSweepMs, sweepMs, moveMs };
}

async function timeRestarts(folder: string) {
  const start = async () => (await startCheckout('.', { DATA: folder })).server;
  let server = await start();
  async function restart(signal: NodeJS.Signals): Promise<void> {
    await server.stop(signal);
    server = await start();
  }
  const afterCrashMs = await timed(() => restart('SIGKILL'));
  const restartMs = await repeated(RESTARTS, () => restart('SIGTERM'));
  await server.stop('SIGTERM');
  return { restartMs, afterCrashMs };
}

const folder = temporaryFolders('three-armies-stored-')();
const taught = await storedClass(STUDENTS, MEETINGS);
const rows: Record<string, number>[] = [];
let copies = 0;
for (const classes of new Set([1, Math.min(10, MOST), MOST])) {
  const store = sqliteStore(databaseFileIn(folder));
  for (; copies < classes; copies += 1) await taught.copyTo(store, copies);
  await store.close();
  const size = { classes, games: classes * taught.games, megabytes: statSync(databaseFileIn(folder)).size / 1e6 };
  const figures = { ...size, ...(await timeSweeps(folder)), ...(await timeRestarts(folder)) };
  rows.push(Object.fromEntries(Object.entries(figures).map(([name, figure]) => [name, rounded(figure)])));
}
console.table(rows);
const growthOf = (name: string): number => rounded((rows.at(-1)?.[name] ?? NaN) / (rows[0]?.[name] ?? NaN));
const moveMs = Math.max(...rows.map((row) => row['moveMs'] ?? NaN));
report({ rows, restartGrowth: growthOf('restartMs'), sweepGrowth: growthOf('sweepMs'), moveMs }, TARGETS);
process.exit(0);
