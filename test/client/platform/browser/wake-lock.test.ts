import { afterEach, expect, test, vi } from 'vitest';
import { keepAwake } from '#client/platform/browser/wake-lock.ts';
import { settled } from '../../support/fake-socket.ts';

function fakeWakeLock() {
  const release = vi.fn(() => Promise.resolve());
  const request = vi.fn((_type: string) => Promise.resolve({ released: false, release }));
  Object.defineProperty(navigator, 'wakeLock', { value: { request }, configurable: true });
  return { request, release };
}

async function becomes(state: DocumentVisibilityState): Promise<void> {
  vi.spyOn(document, 'visibilityState', 'get').mockReturnValue(state);
  document.dispatchEvent(new Event('visibilitychange'));
  await settled();
}

afterEach(() => {
  Reflect.deleteProperty(navigator, 'wakeLock');
});

test('the lock is taken again when the page becomes visible, until it is stopped', async () => {
  const { request, release } = fakeWakeLock();
  const stop = keepAwake();
  await becomes('hidden');
  expect(request.mock.calls).toEqual([['screen']]);
  await becomes('visible');
  stop();
  await becomes('visible');
  expect([request.mock.calls.length, release.mock.calls.length]).toEqual([2, 1]);
});

test('a lock that is granted after the page has gone is released', async () => {
  const { release } = fakeWakeLock();
  keepAwake()();
  await settled();
  expect(release).toHaveBeenCalledOnce();
});

test('a refused lock shows no error, and is requested again on a click until it is granted', async () => {
  const { request } = fakeWakeLock();
  request.mockRejectedValueOnce(new Error('NotAllowedError'));
  const stop = keepAwake();
  for (let clicks = 0; clicks < 3; clicks += 1) {
    await settled();
    document.body.click();
  }
  stop();
  expect(request).toHaveBeenCalledTimes(2);
});
