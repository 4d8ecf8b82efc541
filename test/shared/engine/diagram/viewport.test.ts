import { describe, expect, test } from 'vitest';
import { wholeViewport, clampViewport } from '#shared/engine/diagram/viewport.ts';

const WHOLE = wholeViewport(300_000);

describe('the viewport', () => {
  test('never reaches beyond the game', () => {
    expect(clampViewport({ start: -5000, length: 60_000 }, WHOLE)).toEqual({ start: 0, length: 60_000 });
    expect(clampViewport({ start: 290_000, length: 60_000 }, WHOLE)).toEqual({ start: 240_000, length: 60_000 });
    expect(clampViewport({ start: 7000, length: 1e9 }, WHOLE)).toEqual(WHOLE);
  });

  test('cannot be zoomed in beyond a minimum time span', () => {
    expect(clampViewport({ start: 0, length: 1 }, WHOLE).length).toBeGreaterThan(1000);
  });

  test('a short game is drawn larger', () => {
    expect(wholeViewport(30_000).length).toBe(30_000);
  });
});
