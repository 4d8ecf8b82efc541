import { describe, expect, test } from 'vitest';
import { wholeOf, within } from '../../../../shared/engine/diagram/viewport.ts';

const WHOLE = wholeOf(300_000);

describe('the viewport', () => {
  test('never reaches beyond the game', () => {
    expect(within({ start: -5000, length: 60_000 }, WHOLE)).toEqual({ start: 0, length: 60_000 });
    expect(within({ start: 290_000, length: 60_000 }, WHOLE)).toEqual({ start: 240_000, length: 60_000 });
    expect(within({ start: 7000, length: 1e9 }, WHOLE)).toEqual(WHOLE);
  });

  test('is never shorter than a few acts', () => {
    expect(within({ start: 0, length: 1 }, WHOLE).length).toBeGreaterThan(1000);
  });

  test('a short game is drawn larger', () => {
    expect(wholeOf(30_000).length).toBe(30_000);
  });
});
