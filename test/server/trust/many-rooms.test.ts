/** Each room has its limits. All rooms together have some, too. */
import { getHeapStatistics } from 'node:v8';
import { afterEach, expect, test, vi } from 'vitest';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import type { Store } from '#shared/host/base/store.ts';
import { ROOM_DEFAULTS } from '#shared/protocols/paxos/play/room-settings.ts';
import { eventually, metricAt } from '../../support/eventually.ts';
import { fakeClock } from '../../../tools/bench/support/fake-clock.ts';
import { LivePlayer } from '../../support/live-player.ts';
import { startServer, type LiveServer } from '../../support/live-server.ts';

let server: LiveServer;
const people: LivePlayer[] = [];
afterEach(async () => {
  for (const one of people.splice(0)) one.close();
  await server.close();
  vi.useRealTimers();
});

function person(name: string, address = '203.0.113.1'): LivePlayer {
  const one = new LivePlayer(server.origin, name, { headers: { 'x-forwarded-for': address } });
  people.push(one);
  return one;
}

test('when memory is short, rooms are unloaded without loss, but not a room that several people are in', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  server = await startServer({ limits: { heapShare: 100_000 / getHeapStatistics().heap_size_limit } });
  const host = await person('Ann').open();
  await person('Bea').join(host.code);
  const told = vi.fn<() => void>();
  host.socket.on('out', told);
  const pest = person('pest');
  const places = [];
  for (let i = 0; i < 20; i += 1) {
    const opened = await pest.request('open', { name: 'pest' });
    if (!opened.ok) expect.fail(opened.code);
    places.push({ code: opened.code, token: opened.token, session: null, have: 0, beside: true });
  }
  for (const place of places.slice(10)) await pest.request('enter', place);
  vi.advanceTimersByTime(1000);
  await eventually(async () => (await metricAt(server.origin, 'rooms')) < 7, 'fewer rooms');
  expect(await host.arrange({ type: 'fill' })).toEqual({ ok: true });
  expect(told).not.toHaveBeenCalled();
  const back = person('back');
  for (const place of places) expect(await back.request('enter', place)).toMatchObject({ ok: true });
});

test('a new room or connection does not reset an address’s write limit, and earlier users there can still write', async () => {
  const clock = fakeClock();
  server = await startServer({ clock, limits: { addressLogAtOnce: 1000 } });
  const ann = await person('Ann').open();
  clock.advance(5000);
  const settle = { type: 'settle', settings: ROOM_DEFAULTS } as const;
  const pest = await person('pest').open();
  for (let i = 0; i < 10; i += 1) await pest.arrange(settle);
  expect(await (await person('pest').open()).arrange(settle)).toMatchObject({ code: 'too-fast' });
  expect(await ann.arrange(settle)).toEqual({ ok: true });
  expect(await (await person('Bea', '203.0.113.2').open()).arrange(settle)).toEqual({ ok: true });
});

test('concurrent requests for many long logs do not load them all into memory at once', async () => {
  const kept = memoryStore(Date.now);
  const lines = Array.from({ length: 200 }, () => JSON.stringify({ type: 'settled', settings: ROOM_DEFAULTS }));
  const codes = Array.from({ length: 30 }, (_, i) => `ROOM${10 + i}`);
  await kept.commit(codes.map((code) => ({ stream: `room/${code}`, after: 0, lines, commands: [] })));
  const reading = new Set<string>();
  let most = 0;
  const store: Store = {
    ...kept,
    read: (stream) => {
      most = Math.max(most, reading.add(stream).size);
      return kept.read(stream);
    },
    // They are read last.
    names: (stream) => {
      reading.delete(stream);
      return kept.names(stream);
    },
  };
  server = await startServer({ store, limits: { heapShare: 0 } });
  const pest = person('pest');
  await Promise.all(
    codes.map((code) => pest.request('enter', { code, token: 'x'.repeat(32), session: null, have: 0 })),
  );
  expect(most).toBeGreaterThan(0);
  expect(most).toBeLessThan(15);
});
