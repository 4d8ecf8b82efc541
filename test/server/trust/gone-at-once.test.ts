/** Whoever connects and is gone at once: a phone that loses its network, a balancer that gives up, a program that tries it on purpose. */
import { once } from 'node:events';
import { connect } from 'node:net';
import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { LivePlayer } from '../../support/live-player.ts';
import { startServer } from '../../support/live-server.ts';

const HANDSHAKE = [
  'GET /socket.io/?EIO=4&transport=websocket HTTP/1.1',
  'Host: here',
  'Connection: Upgrade',
  'Upgrade: websocket',
  'Sec-WebSocket-Version: 13',
  'Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==',
  '\r\n',
].join('\r\n');

test('a connection that is reset during the handshake does not stop the server', async () => {
  const server = await startServer();
  for (let turns = 0; turns < 60; turns += 1) {
    const line = connect(Number(new URL(server.origin).port), '127.0.0.1');
    await once(line, 'connect');
    line.write(HANDSHAKE);
    for (let turn = 0; turn < turns % 6; turn += 1) await setImmediate();
    line.resetAndDestroy();
  }
  const player = new LivePlayer(server.origin, 'Ann');
  expect(await player.request('look', { code: 'ZZZZ99' })).toMatchObject({ code: 'unknown-room' });
  player.close();
  await server.close();
});
