/** The line to the games of this browser: what the page asks comes to their worker once. */
import { expect, test, vi } from 'vitest';
import { soloSocket } from '#client/platform/net/solo-worker-socket.ts';
import type { WorkerRequest, WorkerConnect } from '#client/platform/net/solo-worker-messages.ts';
import { Connection } from '#client/platform/net/connection.svelte.ts';

test('a request made before the solo worker is connected is sent exactly once', async () => {
  const asked: string[] = [];
  const answer = { ok: true, code: '0ABCDEF', token: 'token' };
  vi.stubGlobal(
    'Worker',
    class extends EventTarget {
      postMessage({ port }: WorkerConnect): void {
        port.onmessage = ({ data }: MessageEvent<WorkerRequest | null>) => {
          if (data === null) return;
          asked.push(data.name);
          if (data.name === 'record') port.postMessage({ id: data.id, answer });
        };
      }
    },
  );
  const connection = new Connection(soloSocket());
  void connection.request('open', { name: 'Ann' });
  // Messages of a line come in their order.
  await connection.request('record', {});
  expect(asked).toEqual(['open', 'record']);
  connection.close();
  vi.unstubAllGlobals();
});
