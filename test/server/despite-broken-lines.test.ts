/** The tests of several servers retry when a balancer drops them. That must hide no other failure. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { LivePlayer } from '../support/live-player.ts';
import { startServer } from '../support/live-server.ts';
import { despiteBrokenLines } from '../support/playing-class.ts';

test('a connection error is reported and retried, and a refusal is not', async () => {
  const server = await startServer();
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => (stderr.mockRestore(), server.close()));
  let tries = 0;
  const join = () => {
    const player = new LivePlayer(server.origin, 'Ann');
    tries += 1;
    if (tries === 1) player.socket.once('connect', () => player.close());
    return player.join('K7Q4MX');
  };
  await expect(despiteBrokenLines(join)).rejects.toThrow('Ann: unknown-room');
  expect(tries).toBe(2);
  expect(stderr.mock.calls).toEqual([[expect.stringContaining('Retrying after a connection error: Ann')]]);
});
