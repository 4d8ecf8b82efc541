/**
 * However a server fails, its players can move again within five seconds. The time is simulated, so a slow failover fails
 * these tests and a slow machine doesn't. fleet.test.ts causes the same failures in real processes.
 */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { pino } from 'pino';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { fakeClock } from '../../tools/bench/support/fake-clock.ts';
import { LIMITS } from '#server/limits/limits.ts';
import { openPostgres } from '#server/store/open-postgres.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { RECONNECTION } from '#shared/wire/wire.ts';
import { isInstalled } from '../../tools/programs.ts';
import { badLineTo } from '../support/bad-line.ts';
import { eventually } from '../support/eventually.ts';
import { LivePlayer } from '../support/live-player.ts';
import { comeBack } from '../support/live-return.ts';
import { startServer } from '../support/live-server.ts';
import { seatTable } from '../support/live-table.ts';
import { newDatabase } from '../support/postgres.ts';
import { RawSocket } from '../support/raw-socket.ts';

const LONGEST_WAIT_MS = 5000;
/** What is left for the servers, after a page's pause before its first attempt to reconnect. */
const BUDGET_MS = LONGEST_WAIT_MS - RECONNECTION.reconnectionDelay * (1 + RECONNECTION.randomizationFactor);
const STEP_MS = 25;
/** A failure may come at any point between two of a server's checks. */
const MOMENTS = [0, 700, 1950];
const ORDER = { type: 'order', value: '06:00' };

/** Two servers on one store. The first one's `database` can refuse at once, or be silent until a query times out. */
async function twoServers() {
  const clock = fakeClock();
  const store = memoryStore(Date.now);
  const database = { state: 'up', failedCommits: 0 };
  const query =
    (method) =>
    async (...args) => {
      if (database.state === 'up') return store[method](...args);
      if (method === 'commit') database.failedCommits += 1;
      if (database.state === 'silent') await new Promise((resolve) => clock.after(LIMITS.databaseMs, resolve));
      throw new Error(`the database is ${database.state}`);
    };
  const failing = { ...store, commit: query('commit'), lengths: query('lengths') };
  const [first, second] = await Promise.all(
    [failing, store].map((own) => startServer({ store: own, clock, shared: true })),
  );
  const pass = async (milliseconds) => {
    for (let passed = 0; passed < milliseconds; passed += STEP_MS) {
      clock.advance(STEP_MS);
      await setImmediate();
    }
  };
  onTestFinished(async () => {
    database.state = 'up';
    const closed = Promise.all([first.close(), second.close()]).then(() => true);
    while (!(await Promise.race([closed, pass(STEP_MS)])));
  });
  const isReady = async () => (await fetch(`${first.origin}/readyz`)).ok;
  return { first, second, database, pass, isReady };
}

/** Sends a move, and resolves once the first server tries to store it. */
async function moveInVain({ database }, player) {
  void player.act(ORDER, 'the-one-order').catch(() => null);
  await eventually(() => database.failedCommits > 0, 'the move to reach the database');
}

/** The clock stands still here, so the second server has no time to wait for anything. */
async function expectToMoveAt(server, player) {
  await player.until(() => !player.socket.connected, 'the first server to disconnect the player');
  const back = await comeBack(server.origin, player, 'back');
  expect(await back.act(ORDER, 'the-one-order')).toMatchObject({ ok: true });
  back.close();
}

describe.each(['during a move', 'while nobody moves'])('%s', (when) => {
  test.each(MOMENTS)('a server that is cut off from the database at %i ms hands over in time', async (moment) => {
    const servers = await twoServers();
    const player = (await seatTable(servers.first)).at('A1');
    await servers.pass(moment);
    servers.database.state = 'silent';
    if (when === 'during a move') await moveInVain(servers, player);
    await servers.pass(BUDGET_MS);
    expect(await servers.isReady()).toBe(false);
    await expectToMoveAt(servers.second, player);
  });

  test.each([3000, 7100, 30_000])('a server is ready soon after the database was down for %i ms', async (outage) => {
    const servers = await twoServers();
    const player = (await seatTable(servers.first)).at('A1');
    servers.database.state = 'down';
    if (when === 'during a move') await moveInVain(servers, player);
    await servers.pass(outage);
    expect(await servers.isReady()).toBe(false);
    servers.database.state = 'up';
    // By now, a page makes its longest pauses between attempts.
    await servers.pass(LONGEST_WAIT_MS - RECONNECTION.reconnectionDelayMax);
    expect(await servers.isReady()).toBe(true);
    await expectToMoveAt(servers.first, player);
  });
});

test('a server that is stopped hands over all of its rooms in time, however many it has', async () => {
  const { first, second, pass } = await twoServers();
  const hosts = await Promise.all(
    Array.from({ length: 60 }, (_, i) => new LivePlayer(first.origin, `Host ${i}`).open()),
  );
  const player = (await seatTable(first)).at('A1');
  void first.close();
  await pass(BUDGET_MS);
  for (const host of hosts) await host.until(() => !host.socket.connected, 'the handover');
  await expectToMoveAt(second, player);
});

describe('the load balancers in the manual', () => {
  const manual = readFileSync(path.join(import.meta.dirname, '../../docs/hosting/many-servers.md'), 'utf8');
  const millisecondsOf = (count, unit) => Number(count) * (unit === 's' ? 1000 : 1);
  const setting = (pattern) => millisecondsOf(...pattern.exec(manual).slice(1));
  const silence = setting(/location \/socket\.io\/ \{[^}]*proxy_read_timeout (\d+)(m?s)/);

  test('nginx gives up on a frozen or vanished server in time', () => {
    // The open connection times out, and the next one is tried at the same server first.
    expect(silence + Math.max(silence, setting(/proxy_connect_timeout (\d+)(m?s)/))).toBeLessThanOrEqual(BUDGET_MS);
  });

  test('HAProxy gives up on a failed server in time', () => {
    const failedChecks = Number(/ fall (\d+)/.exec(manual)[1]);
    // Each check waits for its interval, and then times out after as long again.
    expect(failedChecks * 2 * setting(/check inter (\d+)(m?s)/)).toBeLessThanOrEqual(BUDGET_MS);
  });

  test('a healthy server sends two heartbeats within the silence that nginx allows', async () => {
    const { first, pass } = await twoServers();
    const socket = await RawSocket.connect(first.origin);
    const heartbeats = () => socket.frames.filter((frame) => frame === '6').length;
    for (const count of [1, 2]) {
      await pass(silence / 2);
      await socket.until(() => heartbeats() >= count, 'a heartbeat');
    }
    expect(heartbeats()).toBe(2);
    socket.close();
  });
});

test.runIf(isInstalled('PostgreSQL'))(
  'the PostgreSQL store gives up on a silent database after databaseMs',
  async () => {
    const address = new URL(await newDatabase());
    const line = await badLineTo(Number(address.port));
    address.port = String(line.port);
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const store = await openPostgres(address.href, pino({ level: 'silent' }), LIMITS);
    onTestFinished(async () => {
      vi.useRealTimers();
      line.close();
      await store.close();
    });
    const append = { stream: 'room/ABC234', after: 0, lines: ['{}'], commands: [] };
    for (const query of [() => store.lengths([]), () => store.commit([append])]) {
      line.state = 'whole';
      await store.lengths([]);
      line.state = 'dead';
      const failed = vi.fn();
      query().catch(failed);
      await setImmediate();
      await vi.advanceTimersByTimeAsync(LIMITS.databaseMs);
      expect(failed).toHaveBeenCalled();
    }
  },
);
