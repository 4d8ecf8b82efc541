/** Cleans names that people type. They may hold letters of any script, but no invisible or misleading characters. */

/** In characters. A roster lists a person's full name, with all its parts. */
export const LONGEST_NAME = 60;
export const MAX_NAMES = 400;

/** The name as it is stored. Null if nothing readable is left, or if it is too long, not counting a suffix such as "(2)". */
export function tidyName(raw: string): string | null {
  return tidyText(raw, LONGEST_NAME + raw.length - withoutNumber(raw).length);
}

/** Like `tidyName`, for any line of text that others will read. `longest` is in characters. */
export function tidyText(raw: string, longest: number): string | null {
  const name = withoutInvisible(raw.normalize('NFC').replaceAll(/\p{White_Space}/gu, ' '))
    .replaceAll(/ +/g, ' ')
    // Stacked combining marks would overlap nearby lines. Some scripts need four or five marks on one letter.
    .replaceAll(/(\p{M})\1+/gu, '$1')
    .replaceAll(/((?:[\u0300-\u036F]|[\u1AB0-\u1AFF]|[\u1DC0-\u1DFF]|[\u20D0-\u20FF]){2})\p{M}+/gu, '$1')
    .replaceAll(/(\p{M}{6})\p{M}+/gu, '$1')
    .trim();
  if (!READABLE.test(name)) return null;
  return [...name].length > longest ? null : name;
}

/** A letter, a digit, a symbol, or a punctuation mark that is drawn as an emoji. */
const READABLE = /[\p{L}\p{N}\p{S}]|\p{P}\uFE0F/u;

/** Matches control and other invisible characters, including some letters and the empty Braille pattern. */
const INVISIBLE = /[\p{Cc}\p{Cf}\p{Co}\p{Cs}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}\u2800]/u;

/** Invisible characters that change how the preceding character is drawn. */
const SHAPERS: readonly { readonly shaper: RegExp; readonly after: RegExp }[] = [
  {
    // Zero-width joiners and non-joiners, in scripts whose letters join.
    shaper: /[\u200C\u200D]/,
    after:
      /[\p{Script=Arabic}\p{Script=Syriac}\p{Script=Mongolian}\p{Script=Devanagari}\p{Script=Bengali}\p{Script=Gurmukhi}\p{Script=Gujarati}\p{Script=Oriya}\p{Script=Tamil}\p{Script=Telugu}\p{Script=Kannada}\p{Script=Malayalam}\p{Script=Sinhala}\p{Script=Khmer}\p{Script=Myanmar}]/u,
  },
  // Joins several emoji into one.
  { shaper: /\u200D/, after: /[\p{Extended_Pictographic}\p{Emoji_Modifier}]/u },
  { shaper: /[\u180B-\u180F]/, after: /\p{Script=Mongolian}/u },
  // Selects the variant of a Han character, as used in family names.
  { shaper: /[\u{E0100}-\u{E01EF}]/u, after: /\p{Script=Han}/u },
];

/** Emoji that are spelt with invisible characters. Other runs of tags are left out, because they could hide any text. */
const SPELT_EMOJI = [
  // A picture with the selector that draws it as text or in colour.
  /\p{Extended_Pictographic}[\uFE0E\uFE0F]/u,
  // A keycap.
  /[\d#*]\uFE0F\u20E3/u,
  // The flags of England, Scotland and Wales.
  /\u{1F3F4}\u{E0067}\u{E0062}(?:\u{E0065}\u{E006E}\u{E0067}|\u{E0073}\u{E0063}\u{E0074}|\u{E0077}\u{E006C}\u{E0073})\u{E007F}/u,
];
const EMOJI_OR_CHARACTER = new RegExp(`(${SPELT_EMOJI.map(({ source }) => source).join('|')})|.`, 'gsu');

function withoutInvisible(text: string): string {
  if (!INVISIBLE.test(text)) return text;
  let kept = '';
  let before = '';
  for (const [one, emoji] of text.matchAll(EMOJI_OR_CHARACTER)) {
    const shapes = (): boolean => SHAPERS.some(({ shaper, after }) => shaper.test(one) && after.test(before));
    if (emoji === undefined && INVISIBLE.test(one) && !shapes()) continue;
    kept += one;
    before = one;
  }
  return kept;
}

/** Capital letters of other scripts that look like Latin ones. */
const FOREIGN = 'АВЕЅІЈКМНОРСТУҮХԚԜԀҺΑΒΕΖΗΙΚΜΝΟΡΤΥΧϹ';
const LATIN = 'ABESIJKMHOPCTYYXQWDHABEZHIKMNOPTYXC';
const ALL_FOREIGN = new RegExp(`[${FOREIGN}]`, 'g');
const ALL_INVISIBLE = new RegExp(INVISIBLE, 'gu');

/** Keyboards and input methods produce different characters for these marks. */
const APOSTROPHES = /[`´ʹʻʼʽʾʿˈˊˋ׳‘’‚‛′‵ꞌ＇｀]/g;
const HYPHENS = /[\p{Pd}−⁃˗]/gu;
const MIDDLE_DOTS = / ?[·•‧∙⋅・⸱᛫●] ?/g;

const PLAIN_WORDS = /^[\w.@-]+(?: [\w.@-]+)*$/;

/** Names that look the same get the same key. Case, width, script, look-alike marks and invisible characters are ignored. */
export function nameKey(name: string): string {
  // A fast path: each newcomer is compared with the whole class, and most names need none of the steps below.
  if (PLAIN_WORDS.test(name)) return name.toUpperCase();
  // Normalization would turn an acute accent that stands for an apostrophe into a space and a combining mark.
  return name
    .replaceAll(APOSTROPHES, "'")
    .normalize('NFKC')
    .replaceAll(/\s+/g, ' ')
    .toUpperCase()
    .replaceAll(ALL_INVISIBLE, '')
    .replaceAll(ALL_FOREIGN, (one) => LATIN[FOREIGN.indexOf(one)] ?? one)
    .replaceAll(HYPHENS, '-')
    .replaceAll(MIDDLE_DOTS, '·')
    .trim();
}

/** Unicode normalization does not remove the stroke from these letters. */
const STROKED: Readonly<Record<string, string>> = { Ø: 'O', Ł: 'L', Đ: 'D' };

/** The key of a name as it is typed on a keyboard without accents. */
export function plainKey(name: string): string {
  const plain = nameKey(name.normalize('NFD').replaceAll(/[\u0300-\u036F]/g, ''));
  return plain.replaceAll(/[ØŁĐ]/g, (one) => STROKED[one] ?? one);
}

export function sameName(a: string, b: string): boolean {
  return nameKey(a) === nameKey(b);
}

/** Removes the number that `uniqueName` adds. */
export function withoutNumber(name: string): string {
  return name.replace(/(?<last>\S) ?[(（]\d{1,3}[)）]$/, '$<last>');
}

/** Whether `label` is this name, with or without a suffix such as "(2)". */
export function isNamesake(label: string, name: string): boolean {
  const key = nameKey(name);
  const bare = withoutNumber(label);
  return nameKey(label) === key || (bare !== label && nameKey(bare) === key);
}

/** The name itself if it is free, or else the first free one of "Ann (2)", "Ann (3)" and so on. */
export function uniqueName(name: string, taken: readonly string[]): string {
  const keys = new Set(taken.map(nameKey));
  let label = name;
  for (let number = 2; keys.has(nameKey(label)); number += 1) label = `${withoutNumber(name)} (${number})`;
  return label;
}
