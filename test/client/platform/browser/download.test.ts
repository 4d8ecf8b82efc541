/** Downloads over a faulty line, in simulated time. test/e2e/late-files.spec.ts has the browser's part. */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { download, downloads } from '#client/platform/browser/download.svelte.ts';
import { sleepMs } from '#client/platform/browser/reachable.ts';

const whole = () => new Response('content');
const never = () => new Promise(() => undefined);

const FAULTS = {
  'a cut': () => Promise.reject(new TypeError('offline')),
  'a dead connection': never,
  'a proxy without its server': () => new Response('', { status: 502 }),
  'a stall in the middle of the file': (signal) =>
    new Response(
      new ReadableStream({
        start(body) {
          body.enqueue(new TextEncoder().encode('con'));
          signal.addEventListener('abort', () => body.error(signal.reason));
        },
      }),
    ),
};

let answer, gets, received;
const start = () => void download('/file').then((text) => (received = text));

beforeEach(() => {
  gets = 0;
  received = null;
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] });
  vi.stubGlobal('fetch', (_, { method, signal }) => {
    if (method !== 'HEAD') gets += 1;
    const aborted = new Promise((_resolve, reject) => signal.addEventListener('abort', reject));
    return Promise.race([answer(signal), aborted]);
  });
});
afterEach(async () => {
  answer = whole;
  await vi.advanceTimersByTimeAsync(60_000);
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

describe.each(Object.keys(FAULTS))('after a network fault (%s)', (fault) => {
  test.each([100, 1600, 4000, 6100, 20_000, 600_000])(
    'lasting %i ms, the download completes within 3 s of the network’s return',
    async (length) => {
      answer = FAULTS[fault];
      start();
      if (fault.includes('stall')) answer = never;
      await vi.advanceTimersByTimeAsync(length);
      expect(received).toBeNull();
      answer = whole;
      await vi.advanceTimersByTimeAsync(2500);
      expect([received, downloads.areInterrupted]).toEqual(['content', false]);
    },
  );
});

test.each([
  [2700, 1],
  [5400, 1],
  [10_000, 2],
])('a server that answers after %i ms gets %i request(s)', async (delay, requests) => {
  answer = () => sleepMs(delay).then(whole);
  start();
  await vi.advanceTimersByTimeAsync(3 * delay);
  expect([received, gets]).toEqual(['content', requests]);
});

test('a character that is split between two parts of a file arrives whole', async () => {
  const bytes = new TextEncoder().encode('将军');
  answer = () => new Response(ReadableStream.from([bytes.slice(0, 4), bytes.slice(4)]));
  expect(await download('/file')).toBe('将军');
});

test('a file that is gone is not asked for again', async () => {
  answer = () => new Response('', { status: 404 });
  await expect(download('/file')).rejects.toThrow('404');
  await vi.advanceTimersByTimeAsync(60_000);
  expect(gets).toBe(1);
});
