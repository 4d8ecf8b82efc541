import * as v from 'valibot';
import { expect, test } from 'vitest';
import { reasonText } from '#shared/wire/student-schemas.ts';

test.each([
  ['a letter', 'a'],
  ['a Chinese character', '𠮷'],
  ['a letter with an accent', 'x\u0301'],
  ['a Thai syllable', 'ที่'],
  ['a Korean syllable typed in parts', '\u1112\u1161\u11AB'],
  ['an emoji with a skin tone', '👍🏽'],
  ['a family of emoji', '👨‍👩‍👧‍👦'],
  ['a flag', '🇳🇿'],
  ['the flag of Wales', '\u{1F3F4}\u{E0067}\u{E0062}\u{E0077}\u{E006C}\u{E0073}\u{E007F}'],
  ['a keycap', '1\uFE0F\u20E3'],
  ['a heart on fire', '❤\uFE0F\u200D🔥'],
])('a reason may have %s 200 times, but not 201', (_, character) => {
  expect([200, 201].map((count) => v.is(reasonText, character.repeat(count)))).toEqual([true, false]);
});

test.each([
  [' one\r\n\ttwo\u2028three ', 'one two three'],
  ['a\u0000b\u001Bc\u202Ed\uD800', 'abcd'],
  ['<b>$x$</b> **2** &amp;', '<b>$x$</b> **2** &amp;'],
  [' \n ', ''],
])('the reason %j is stored as %j', (typed, stored) => {
  expect(v.parse(reasonText, typed)).toBe(stored);
});

test('a reason with nothing readable is refused, so that it withdraws none by accident', () => {
  expect(v.is(reasonText, '?\u200B')).toBe(false);
});
