import { afterEach, expect, test, vi } from 'vitest';
import { HANDLERS } from '#server/socket/handlers/all.ts';
import { LivePlayer } from '../../support/live-player.ts';
import { startServer } from '../../support/live-server.ts';

afterEach(() => {
  vi.restoreAllMocks();
});

test('a request whose handler throws gets an error, and the server keeps serving', async () => {
  vi.spyOn(HANDLERS, 'follow').mockImplementation(() => {
    throw new Error('nobody has thought of this');
  });
  const server = await startServer();
  const player = new LivePlayer(server.origin, 'Ann');
  expect(await player.request('follow', { stance: 'follows' })).toMatchObject({ ok: false, code: 'store-down' });
  expect(await player.request('open', { name: 'Ann' })).toMatchObject({ ok: true });
  player.close();
  await server.close();
});
