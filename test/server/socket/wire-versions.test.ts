/** Which wire versions the server speaks. */
import { io } from 'socket.io-client';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { startServer, type LiveServer } from '../../support/live-server.ts';

let server: LiveServer;
beforeEach(async () => {
  server = await startServer();
});
afterEach(() => server.close());

describe('the handshake', () => {
  async function shakeHands(version: unknown): Promise<string> {
    const socket = io(server.origin, {
      auth: { version },
      forceNew: true,
      reconnection: false,
      transports: ['websocket'],
    });
    const answer = await new Promise<string>((resolve) => {
      socket.on('connect', () => resolve('connected')).on('connect_error', ({ message }) => resolve(message));
    });
    socket.disconnect();
    return answer;
  }

  test('accepts version 12', async () => {
    expect(await shakeHands(12)).toBe('connected');
  });

  test.each([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 13, undefined, '12', 2.5])(
    'refuses version %j with old-version',
    async (version) => {
      expect(await shakeHands(version)).toBe('old-version');
    },
  );
});
