import { expect, test } from 'vitest';
import { fakeClock } from '../../../tools/bench/support/fake-clock.ts';
import { coarseClock } from '#server/system/coarse-clock.ts';

/** `timers` counts the system's timers that are set and not cancelled. */
function setUp() {
  const system = fakeClock();
  const timers = new Set();
  const after = (milliseconds, callback) => {
    const cancel = system.after(milliseconds, callback);
    timers.add(cancel);
    return () => {
      timers.delete(cancel);
      cancel();
    };
  };
  const clock = coarseClock({ ...system, after });
  const rung = [];
  const set = (milliseconds) => clock.after(milliseconds, () => rung.push([milliseconds, system.now() - 1000]));
  return { system, clock, timers, rung, set };
}

test('long timers that are due within a tenth of a second fire together, never early', () => {
  const { system, timers, rung, set } = setUp();
  for (const milliseconds of [510, 560, 600, 601]) set(milliseconds);
  expect(timers.size).toBe(2);
  system.advance(1000);
  expect(rung).toEqual([
    [510, 600],
    [560, 600],
    [600, 600],
    [601, 700],
  ]);
});

test('a short timer fires on time', () => {
  const { system, rung, set } = setUp();
  set(80);
  system.advance(1000);
  expect(rung).toEqual([[80, 80]]);
});

test('cancelling a timer leaves the others of its step, and cancelling the last one leaves no timer', () => {
  const { system, timers, rung, set } = setUp();
  const cancelFirst = set(510);
  set(520);
  cancelFirst();
  set(910)();
  expect(timers.size).toBe(1);
  system.advance(1000);
  expect(rung).toEqual([[520, 600]]);
});

test('a timer can cancel a later one of the same step', () => {
  const { system, clock, rung, set } = setUp();
  clock.after(510, () => cancel());
  const cancel = set(520);
  set(530);
  system.advance(1000);
  expect(rung).toEqual([[530, 600]]);
});
