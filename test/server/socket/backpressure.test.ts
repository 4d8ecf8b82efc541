/** What waits for a client that does not read is counted where Socket.IO keeps it: a version that keeps it elsewhere fails. */
import { afterEach, beforeEach, expect, test } from 'vitest';
import { Outlet, waitingBytes, type Socket } from '#server/socket/outlet.ts';
import { systemClock } from '#server/system/system-clock.ts';
import { RawSocket } from '../../support/raw-socket.ts';
import { startSocketIo, type SocketIo } from '../../support/socket-io.ts';

const TEXT = 'x'.repeat(64 * 1024);
const COUNT = 200;

let io: SocketIo;
beforeEach(async () => {
  io = await startSocketIo();
});
afterEach(() => io.close());

function sendAll(socket: Socket): void {
  for (let i = 0; i < COUNT; i += 1) socket.emit('out', 'moved', TEXT);
}

test('over a WebSocket, bytes that the client has not read count as waiting', async () => {
  const connected = io.connected();
  const client = await RawSocket.connect(io.origin);
  const socket = await connected;
  expect(waitingBytes(socket)).toBe(0);
  client.ws.pause();
  sendAll(socket);
  // After this turn Engine.IO has handed everything over.
  await new Promise((resolve) => setImmediate(resolve));
  const waiting = waitingBytes(socket);
  client.close();
  expect(waiting).toBeGreaterThan(1024 * 1024);
});

test('over polling, unfetched bytes count as waiting, and a client over the limit is disconnected', async () => {
  const url = `${io.origin}/socket.io/?EIO=4&transport=polling`;
  const { sid } = JSON.parse((await (await fetch(url)).text()).slice(1)) as { sid: string };
  const connected = io.connected();
  await fetch(`${url}&sid=${sid}`, { method: 'POST', body: '40' });
  const socket = await connected;
  await (await fetch(`${url}&sid=${sid}`)).text();
  expect(waitingBytes(socket)).toBe(0);
  sendAll(socket);
  const each = `2["out","moved","${TEXT}"]`.length;
  expect(waitingBytes(socket)).toBe(COUNT * each);
  const outlet = new Outlet(socket, systemClock, () => COUNT * each);
  outlet.send('nudged');
  expect(socket.connected).toBe(true);
  outlet.send('nudged');
  expect(socket.connected).toBe(false);
});
