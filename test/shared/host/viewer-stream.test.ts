import { afterEach, expect, test } from 'vitest';
import { eventsIn, ViewerStream } from '#shared/host/room/viewer-stream.ts';
import { startServer, type LiveServer } from '../../support/live-server.ts';
import { seatTable } from '../../support/live-table.ts';

let server: LiveServer | null = null;
afterEach(async () => {
  await server?.close();
  server = null;
});

function publish(feed: ViewerStream, count: number): void {
  for (let i = 0; i < count; i += 1) feed.add({ at: feed.count + i, type: 'paused' });
  feed.take();
  feed.publish();
}

const timesAfter = (feed: ViewerStream, from: number) => eventsIn(feed.after(from) ?? []).map(({ at }) => at);

test('a viewer can resume from any event, even within a commit or from before a restart', () => {
  const feed = new ViewerStream({ role: 'spectator' }, 9);
  feed.restore([0, 1].map((at) => JSON.stringify({ at, type: 'paused' })));
  for (const count of [3, 1, 3]) publish(feed, count);
  const all = [0, 1, 2, 3, 4, 5, 6, 7, 8];
  for (const from of [...all, 9]) expect(timesAfter(feed, from)).toEqual(all.slice(from));
});

test.each([1, 2, 3, 5, 40])('a viewer who is up to date gets all %i events that arrive at once', (count) => {
  const feed = new ViewerStream({ role: 'spectator' }, 2);
  for (let before = 0; before < 12; before = feed.count) {
    publish(feed, count);
    expect(timesAfter(feed, before)).toEqual(Array.from({ length: count }, (_, i) => before + i));
  }
});

test('a feed keeps at most twice the configured number of old events', () => {
  const feed = new ViewerStream({ role: 'spectator' }, 3);
  publish(feed, 100);
  for (let i = 0; i < 10; i += 1) publish(feed, 1);
  expect(feed.after(feed.count - 7)).toBeNull();
  expect(feed.after(feed.count - 3)).toHaveLength(3);
});

test('a connected client misses no event when one commit has more events than the tailEvents buffer', async () => {
  server = await startServer({ limits: { tailEvents: 1 } });
  const { host, at, close } = await seatTable(server);
  for (let n = 1; n <= 5; n += 1) await at('P1').do({ type: 'prepare', to: ['A1', 'A2', 'A3'], n });
  const delivered = () => host.log.filter(({ type }) => type === 'delivered').length;
  await host.until(() => delivered() === 15, 'all that was delivered');
  expect([host.gaps, at('P1').gaps, at('A1').gaps]).toEqual([0, 0, 0]);
  close();
});
