/** The line to the games of this browser: what the page asks comes to their worker once. */
import { expect, test, vi } from 'vitest';
import { aloneLine } from '../../client/net/alone-worker-socket.ts';
import type { Asked, Hello } from '../../client/net/alone-worker-messages.ts';
import { Connection } from '../../client/net/connection.svelte.ts';

test('what is asked before the line is there is asked once', async () => {
  const asked: string[] = [];
  const answer = { ok: true, code: '0ABCDEF', token: 'token' };
  vi.stubGlobal(
    'Worker',
    class extends EventTarget {
      postMessage({ port }: Hello): void {
        port.onmessage = ({ data }: MessageEvent<Asked | null>) => {
          if (data === null) return;
          asked.push(data.name);
          if (data.name === 'record') port.postMessage({ id: data.id, answer });
        };
      }
    },
  );
  const connection = new Connection(aloneLine());
  void connection.request('open', { name: 'Ann' });
  // Messages of a line come in their order.
  await connection.request('record', {});
  expect(asked).toEqual(['open', 'record']);
  connection.close();
  vi.unstubAllGlobals();
});
