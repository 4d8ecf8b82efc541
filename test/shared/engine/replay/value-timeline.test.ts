import { describe, expect, test } from 'vitest';
import { valueAt, countUpTo, newTimeline, setValueFrom } from '#shared/engine/replay/value-timeline.ts';

describe('a value timeline', () => {
  test('gives the initial value before the first change, and the latest value after it', () => {
    const history = newTimeline('none');
    setValueFrom(history, 3, 'one');
    setValueFrom(history, 7, 'two');
    expect([0, 2, 3, 6, 7, 100].map((seq) => valueAt(history, seq))).toEqual([
      'none',
      'none',
      'one',
      'one',
      'two',
      'two',
    ]);
  });

  test('stores only changes, and keeps the last of two values for one event', () => {
    const history = newTimeline(0);
    for (const [seq, value] of [
      [1, 0],
      [2, 5],
      [3, 5],
      [4, 6],
      [4, 7],
      [5, 8],
      [5, 7],
    ] as const)
      setValueFrom(history, seq, value);
    expect(history).toEqual({ first: 0, seqs: [2, 4], values: [5, 7] });
  });

  test('values may be null', () => {
    const history = newTimeline<string | null>('x');
    setValueFrom(history, 2, null);
    expect([valueAt(history, 1), valueAt(history, 2)]).toEqual(['x', null]);
  });

  test('countUpTo counts the numbers up to a limit, with gaps and repeats', () => {
    expect([0, 1, 2, 3, 9].map((limit) => countUpTo([1, 3, 3, 8], limit))).toEqual([0, 1, 1, 3, 4]);
  });
});
