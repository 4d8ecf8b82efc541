/** Names as people bear them: none is damaged, in any script; and two that look alike are one. */
import { describe, expect, test } from 'vitest';
import { sameName, tidyName } from '#shared/engine/room/names.ts';

/** By script. Joiners and selectors are written out, because nobody sees them. */
const NAMES: Readonly<Record<string, readonly string[]>> = {
  Latin: ['Zoë Müller', 'Nguyễn Thị Ánh', 'Łukasz', 'Þórður', "O'Brien-Šimić", 'Ọláyíwọlá'],
  Greek: ['Ἀθηνᾶ', 'Γιώργος'],
  Cyrillic: ['Йордан', 'Їжак', 'Ӱйӱт'],
  Armenian: ['Աննա'],
  Georgian: ['ნინო'],
  Hebrew: ['שָׁלוֹם', 'בְּרֵאשִׁית'],
  Arabic: ['مُحَمَّد', 'علی\u200Cرضا', 'عبدُ ٱللّٰه'],
  Syriac: ['ܫܡܥܘܢ'],
  Thaana: ['އަޙްމަދު'],
  'N’Ko': ['ߡߊ߬ߡߊ߬ߘߎ߫'],
  Ethiopic: ['ሰላም'],
  Devanagari: ['लक्ष्मी', 'श्रीकृष्ण', 'क्\u200Dषितिज'],
  Bengali: ['ঋতুপর্ণা', 'র\u200D্যাচেল'],
  Gurmukhi: ['ਗੁਰਪ੍ਰੀਤ'],
  Gujarati: ['જ્યોત્સ્ના'],
  Odia: ['ଜଗନ୍ନାଥ'],
  Tamil: ['ஸ்ரீநிவாசன்'],
  Telugu: ['కృష్ణమూర్తి', 'రాజ్\u200Cకుమార్'],
  Kannada: ['ಲಕ್ಷ್ಮೀ'],
  Malayalam: ['ശ്രീജിത്ത്', 'അനില്\u200D'],
  Sinhala: ['ශ්\u200Dරී ලංකා'],
  Thai: ['กิ่งแก้ว', 'ญาณี', 'น้ำผึ้ง'],
  Lao: ['ແກ້ວ'],
  Tibetan: ['སྒྲོལ་མ', 'བསྟན་འཛིན་རྒྱ་མཚོ'],
  Myanmar: ['ကျော်', 'မြွှေး', 'လွှိုင်', 'အောင်ဆန်းစုကြည်'],
  Khmer: ['ស្រីពៅ', 'កញ្ញា'],
  Mongolian: ['ᠮᠣᠩᠭᠣᠯ', 'ᠰᠠᠶ\u180Bᠢᠨ'],
  Chinese: ['王小明', '𠮷田', '阿卜杜拉·买买提'],
  Japanese: ['葛\u{E0100}城', 'さくら', 'ガブリエル'],
  Korean: ['김민준'],
  Cherokee: ['ᏣᎳᎩ'],
  Adlam: ['𞤀𞤣𞤤𞤢𞤥'],
  pictures: ['👩\u200D🎓', '👩🏽\u200D🎓 Ann'],
};

test.each(Object.entries(NAMES))(
  '%s: every name is kept as written, with its combining marks and joiners',
  (_, names) => {
    for (const name of names) expect(tidyName(name)).toBe(name.normalize('NFC'));
    for (const name of names) expect(tidyName(`  ${name}\u200B `)).toBe(name.normalize('NFC'));
  },
);

test.each([
  ['a red heart', '❤\uFE0F'],
  ['a warning sign drawn as text', '⚠\uFE0E'],
  ['a keycap digit', '1\uFE0F\u20E3'],
  ['a keycap that is no digit', '#\uFE0F\u20E3'],
  ['a double exclamation mark', '‼\uFE0F'],
  ['the rainbow flag', '🏳\uFE0F\u200D🌈'],
  ['a woman who shrugs', '🤷🏽\u200D♀\uFE0F'],
  ['the flag of Wales', '\u{1F3F4}\u{E0067}\u{E0062}\u{E0077}\u{E006C}\u{E0073}\u{E007F}'],
  ['the flag of Scotland', '\u{1F3F4}\u{E0067}\u{E0062}\u{E0073}\u{E0063}\u{E0074}\u{E007F}'],
])('%s is kept as typed, alone or in a text', (_, emoji) => {
  for (const text of [emoji, `Ann ${emoji}${emoji}`]) expect(tidyName(text)).toBe(text);
});

test.each([
  ['a selector after a letter', 'Ann\uFE0F', 'Ann'],
  ['a selector after a digit', 'P1\uFE0F', 'P1'],
  ['a second selector', '❤\uFE0F\uFE0E\uFE0F', '❤\uFE0F'],
  ['tags after a letter', 'Ann\u{E0067}\u{E0062}\u{E007F}', 'Ann'],
  ['tags that spell no flag', '\u{1F3F4}\u{E0068}\u{E0069}\u{E007F}', '\u{1F3F4}'],
])('an invisible character that is no part of an emoji is removed: %s', (_, typed, stored) => {
  expect(tidyName(typed)).toBe(stored);
});

test('long runs of combining marks are truncated in every script', () => {
  for (const pile of ['A\u0301\u0302', 'ก\u0E49\u0E4A', 'ا\u064B\u064C', 'ༀ\u0F71\u0F72']) {
    const [letter = '', ...marks] = [...pile];
    const name = tidyName(letter + marks.join('').repeat(20)) ?? '';
    expect([...name.normalize('NFD')].length).toBeLessThanOrEqual(8);
  }
});

describe('names that look alike', () => {
  test.each([
    ['P1', 'Р1', 'Cyrillic'],
    ['Anna', 'Аnnа', 'mixed'],
    ['HOPE', 'НОРЕ', 'Cyrillic, all of it'],
    ['Nina', 'Νina', 'Greek'],
    ['Нина', 'нИНА', 'case'],
    ['Ann', 'Ａｎｎ', 'width'],
    ['علی\u200Cرضا', 'علیرضا', 'a joiner'],
    ['葛\u{E0100}城', '葛城', 'a selector'],
    ['Ann ❤\uFE0F', 'Ann ❤', 'an emoji’s selector'],
    ["O'Dell", 'O’Dell', 'a phone’s apostrophe'],
    ["O'Dell", 'O´Dell', 'an accent for an apostrophe'],
    ["O'Dell", 'Ｏ｀Ｄｅｌｌ', 'a full-width grave accent'],
    ["Ka'iulani", 'Kaʻiulani', 'an okina'],
    ['Anne-Marie', 'Anne–Marie', 'a dash'],
    ['Anne-Marie', 'Anne\u2011Marie', 'a non-breaking hyphen'],
    ['Anne-Marie', 'Anne−Marie', 'a minus sign'],
    ['阿依·买买提', '阿依•买买提', 'a bullet'],
    ['阿依·买买提', '阿依 ･ 买买提', 'a half-width dot with spaces'],
    ['Bo Lee', 'Bo\u3000\u00A0Lee ', 'other spaces'],
    ['Ann', 'A\u200Bnn', 'an invisible letter'],
  ])('%s and %s count as the same name (the difference: %s)', (a, b) => {
    expect(sameName(a, b)).toBe(true);
  });

  test.each([
    ['Ann', 'Anna'],
    ['Иван', 'Ivan'],
    ['王', '玉'],
    ['Ωmega', 'Omega'],
  ])('%s and %s count as different names', (a, b) => {
    expect(sameName(a, b)).toBe(false);
  });
});

test.each(['\t', '\n', '\r\n', '\v', '\f', '\u0085', '\u2028', '\u3000', ' \u200B\t'])(
  'the white space %j separates words',
  (gap) => {
    expect(tidyName(`${gap}Distributed${gap}Systems${gap}`)).toBe('Distributed Systems');
  },
);
