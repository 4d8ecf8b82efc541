import { afterEach, expect, test } from 'vitest';
import { refused } from '#shared/wire/refusal.ts';
import { OFFLINE } from '#client/platform/net/response.ts';
import { refusalWords } from '#client/ui/words/refusals.ts';
import { language } from '#client/platform/i18n/language.svelte.ts';

afterEach(() => {
  language.choose('en');
});

test('a refusal’s message is in the reader’s language, and includes its parameters', () => {
  expect(refusalWords(refused('too-fast', { seconds: 3 }))).toBe('You’re going too fast. Try again in 3 seconds.');
  expect(refusalWords(OFFLINE)).toContain('The server isn’t responding');
  language.choose('zh');
  expect(refusalWords(refused('too-fast', { seconds: 3 }))).toContain('3 秒');
});

test('a refusal whose code is also a record error uses that error’s message', () => {
  expect(refusalWords(refused('not-delivered', { id: 'L9' }))).toContain('L9');
});

test('letter-unknown reads “You haven’t received that letter”', () => {
  expect(refusalWords(refused('letter-unknown', { id: 'L9' }))).toBe('You haven’t received that letter.');
});

test('unknown-seat has a message that needs no parameters', () => {
  expect(refusalWords(refused('unknown-seat'))).toBe('That seat doesn’t exist in this room.');
});
