/** The child process of `CappedServer`. It answers each message with a `Report`. */
import { setTimeout as wait } from 'node:timers/promises';
import { pino } from 'pino';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { LIMITS } from '#server/limits/limits.ts';
import type { Order, Report } from './capped-server.ts';
import { startServer, type LiveServer } from './live-server.ts';
import { recordWrites, type Write } from './store-writes.ts';

/** The rate limits are lifted, so that none answers in place of a handler. `forkBytes` also sets the one for forks. */
const RATES = Object.keys(LIMITS).filter((name) => /Per[A-Z]|AtOnce$|InAll$|^forkBytes$/.test(name));
const limits = Object.fromEntries(RATES.map((name) => [name, 1e12]));

let server: LiveServer | undefined;
let store = memoryStore(Date.now);
let now = 0;
let writes: Write[] = [];
const errors: string[] = [];
const log = pino(
  { level: 'warn', serializers: { error: pino.stdSerializers.err } },
  { write: (line) => errors.push(line) },
);

async function start(order: Order): Promise<void> {
  await server?.close();
  if (order.saved !== undefined) {
    ({ now } = order.saved);
    store = memoryStore(() => now);
    for (const [method, ...args] of order.saved.writes) await store[method](...args);
  }
  writes = [];
  server = await startServer({ store: recordWrites(store, writes), wallTime: () => now, limits, log });
}

async function carryOut(order: Order): Promise<void> {
  if (order.starts) await start(order);
  // A dawn of no length ends its game by a timer. That is part of the request, and must not come between two later ones.
  await wait(2);
  const { user, system } = process.threadCpuUsage();
  const report: Report = {
    origin: server?.origin ?? '',
    cpuMs: (user + system) / 1000,
    writes: writes.length,
    errors: errors.splice(0),
  };
  process.send?.(report);
}

process.on('message', (order: Order) => void carryOut(order));
process.on('disconnect', () => process.exit());
