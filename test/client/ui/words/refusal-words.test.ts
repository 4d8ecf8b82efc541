import { afterEach, expect, test } from 'vitest';
import { refused } from '../../../../shared/wire/refusal.ts';
import { OFFLINE } from '../../../../client/platform/net/response.ts';
import { refusalWords } from '../../../../client/ui/words/refusals.ts';
import { language } from '../../../../client/platform/i18n/language.svelte.ts';

afterEach(() => {
  language.choose('en');
});

test('a refusal is said in the reader’s language, with what it tells', () => {
  expect(refusalWords(refused('too-fast', { seconds: 3 }))).toBe('You’re going too fast. Try again in 3 seconds.');
  expect(refusalWords(OFFLINE)).toContain('The server isn’t responding');
  language.choose('zh');
  expect(refusalWords(refused('too-fast', { seconds: 3 }))).toContain('3 秒');
});

test('what a record, too, is refused for has the words of the records', () => {
  expect(refusalWords(refused('not-delivered', { id: 'L9' }))).toContain('L9');
});

test('a letter that a player does not hold is said in a player’s words', () => {
  expect(refusalWords(refused('letter-unknown', { id: 'L9' }))).toBe('You haven’t received that letter.');
});

test('a seat that a room has not needs no further words', () => {
  expect(refusalWords(refused('unknown-seat'))).toBe('That seat doesn’t exist in this room.');
});
