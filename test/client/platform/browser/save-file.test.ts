import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { safeName, saveFile } from '#client/platform/browser/save-file.ts';

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

test('a download’s object URL is revoked only after a long delay, for slow browsers', () => {
  const click = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue();
  const revoke = vi.spyOn(URL, 'revokeObjectURL').mockReturnValue();
  saveFile('a game.jsonl', '{}', 'text/plain');
  expect(click).toHaveBeenCalledOnce();
  vi.advanceTimersByTime(10_000);
  expect(revoke).not.toHaveBeenCalled();
  vi.advanceTimersByTime(60_000);
  expect(revoke).toHaveBeenCalledOnce();
});

test('safeName replaces characters that file systems forbid', () => {
  expect(safeName('../三军: game?.jsonl')).toBe('.._三军_game_.jsonl');
});
