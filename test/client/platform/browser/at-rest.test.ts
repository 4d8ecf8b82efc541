import { expect, onTestFinished, test, vi } from 'vitest';
import { whenUserIdle } from '#client/platform/browser/at-rest.ts';

test.each(['pointerdown', 'keydown'])('each %s postpones the idle callback, which runs only once', (type) => {
  vi.useFakeTimers();
  onTestFinished(() => vi.useRealTimers());
  const work = vi.fn();
  whenUserIdle(3000, work);
  const calls = [2000, 2000, 3000, 3000].map((rest) => {
    document.dispatchEvent(new Event(type));
    vi.advanceTimersByTime(rest);
    return work.mock.calls.length;
  });
  expect(calls).toEqual([0, 0, 1, 1]);
});
