import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Connection } from '#client/platform/net/connection.svelte.ts';
import { OFFLINE } from '#client/platform/net/response.ts';
import { FakeLine, settled } from '../../support/fake-socket.ts';

const ROOM = { code: 'K7Q4MX', phase: 'lobby', armies: 3, free: 6 } as const;

let line: FakeLine;
let connection: Connection;

beforeEach(() => {
  vi.useFakeTimers();
  line = new FakeLine();
  connection = new Connection(line);
});

afterEach(() => {
  connection.close();
  vi.useRealTimers();
});

test('a request that is made too early waits for the connection', async () => {
  const asked = connection.request('look', { code: 'K7Q4MX' });
  expect(line.asked).toEqual([]);
  line.open();
  line.take('look').answer({ ok: true, home: 'K7Q4MX', room: ROOM });
  await line.flush();
  expect(await asked).toEqual({ ok: true, home: 'K7Q4MX', room: ROOM });
});

test('a request waits for a slow handshake and a slow answer', async () => {
  const asked = connection.request('look', { code: 'K7Q4MX' });
  await vi.advanceTimersByTimeAsync(15_000);
  line.open();
  await vi.advanceTimersByTimeAsync(15_000);
  line.take('look').answer({ ok: true, home: 'K7Q4MX', room: ROOM });
  await line.flush();
  expect(await asked).toMatchObject({ ok: true });
});

test('a request is answered with offline after ten seconds without a connection', async () => {
  line.fail('xhr poll error');
  const asked = connection.request('look', { code: 'K7Q4MX' });
  await vi.advanceTimersByTimeAsync(10_000);
  expect(await asked).toEqual(OFFLINE);
});

test('a pending request fails at once with offline when the connection drops, and is not resent', async () => {
  line.open();
  const asked = connection.request('open', { name: 'Ada' });
  line.drop();
  expect(await asked).toEqual(OFFLINE);
  line.open();
  await settled();
  expect(line.asked).toEqual([]);
});

test('the offline status stays the same through failed retries, and is cleared on reconnecting', () => {
  line.open();
  expect(connection.status).toEqual({ state: 'online' });
  line.drop();
  const { status } = connection;
  expect(status.state).toBe('offline');
  vi.advanceTimersByTime(5000);
  line.fail('xhr poll error');
  expect(connection.status).toBe(status);
  line.open();
  expect(connection.status).toEqual({ state: 'online' });
});

test('the client reconnects after the server closes the connection', () => {
  line.open();
  line.active = false;
  line.drop();
  expect(line.calls).toBe(0);
  vi.advanceTimersByTime(2000);
  expect(line.calls).toBe(1);
});

test('a client that is too old for the server stops reconnecting, with the status “outdated”', () => {
  line.active = false;
  line.fail('old-version');
  vi.advanceTimersByTime(60_000);
  expect([connection.status.state, line.calls]).toEqual(['outdated', 0]);
});

test('the browser’s online event triggers an immediate reconnect', () => {
  line.open();
  line.drop();
  dispatchEvent(new Event('online'));
  expect(line.calls).toBe(1);
});

test('every listener gets an event until it unsubscribes', async () => {
  const first = vi.fn();
  const second = vi.fn();
  connection.listen({ nudged: first });
  const stop = connection.listen({ nudged: second });
  line.send('nudged');
  await line.flush();
  stop();
  line.send('nudged');
  await line.flush();
  expect([first.mock.calls.length, second.mock.calls.length]).toEqual([2, 1]);
});
