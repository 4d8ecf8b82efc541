import { afterEach, expect, test, vi } from 'vitest';
import { dateWords, timeWords } from '#client/ui/words/dates.ts';
import { initialLanguage, language, regionalTag } from '#client/platform/i18n/language.svelte.ts';
import { recordErrorWords } from '#client/ui/words/by-id.ts';
import { eventNumbersWords } from '#client/ui/words/events.ts';
import { seatLabel } from '#client/ui/words/seats.ts';

afterEach(() => {
  language.choose('en');
});

test('seats are named as in the game, in both languages', () => {
  expect([seatLabel('A1'), seatLabel('P3'), seatLabel('army 2')]).toEqual(['general 1', 'officer 3', 'army 2']);
  language.choose('zh');
  expect([seatLabel('A1'), seatLabel('P3'), seatLabel('army 2')]).toEqual(['将军1', '参谋3', '蓝军2']);
});

test('a record error describes what the field should have been, in both languages', () => {
  const flaw = { line: 2, code: 'bad-field', params: { field: 'letter.n', want: 'positive-integer' } } as const;
  expect(recordErrorWords(flaw)).toBe(
    'The field “letter.n” must be a whole number, 1 or greater. Correct it, or download the record again.',
  );
  language.choose('zh');
  expect(recordErrorWords(flaw)).toContain('正整数');
});

test('a record error shows an expected number as it is', () => {
  expect(recordErrorWords({ line: 9, code: 'seq-gap', params: { want: 8, got: 9 } })).toContain(
    'has seq 9, but 8 was expected',
  );
});

test('a long list of events is cut, and says so', () => {
  expect(eventNumbersWords([4])).toBe('event 4');
  expect(eventNumbersWords([4, 7])).toBe('events 4, 7');
  expect(eventNumbersWords(Array.from({ length: 15 }, (_, i) => i + 1))).toContain('12 and 3 more');
});

test.each([
  ['zh', ['en-GB'], 'zh'],
  [null, ['zh-Hans-CN', 'en'], 'zh'],
  [null, ['fr', 'de', 'zh-TW'], 'zh'],
  [null, ['fr'], 'en'],
  ['klingon', ['zh'], 'zh'],
  [null, [], 'en'],
] as const)(
  'with the stored language %s and the browser’s %s, the page starts in %s',
  (remembered, preferred, expected) => {
    expect(initialLanguage(remembered, preferred)).toBe(expected);
  },
);

test.each([
  ['en', ['en', 'en-AU'], 'en-AU'],
  ['en', ['zh-CN', 'en-GB', 'en-US'], 'en-GB'],
  ['en', ['de-DE'], 'en'],
  ['en', ['en-US@posix'], 'en-US'],
  ['zh', ['en-GB'], 'zh-CN'],
  ['zh', ['zh-Hans-SG'], 'zh-Hans-SG'],
] as const)('dates on a page in %s, in a browser that prefers %s, follow %s', (locale, preferred, expected) => {
  expect(regionalTag(locale, preferred)).toBe(expected);
});

test('a British browser gets British dates and times', () => {
  const languages = vi.spyOn(navigator, 'languages', 'get').mockReturnValue(['en-GB']);
  const at = new Date(2027, 2, 4, 17, 30).getTime();
  const words = [dateWords(at), timeWords(at)];
  languages.mockRestore();
  expect(words).toEqual(['4 Mar 2027, 17:30', '17:30']);
});
