/** Cleans names that people type. They may hold letters of any script, but no invisible or misleading characters. */

/** Characters: a roster has all names that somebody bears, one behind the other. */
export const LONGEST_NAME = 60;
/** As many as a roster holds. */
export const MOST_NAMES = 400;

/** The name as it is stored. Null if nothing readable is left, or if it is too long. */
export function tidyName(raw: string): string | null {
  return tidyText(raw, LONGEST_NAME);
}

/** The same of any line that somebody writes for others; `longest` in characters. */
export function tidyText(raw: string, longest: number): string | null {
  const name = withoutInvisible(raw.normalize('NFC'))
    .replaceAll(/\p{Zs}+/gu, ' ')
    // Marks that are piled up would climb over the lines around them. Some scripts write four or five on one letter.
    .replaceAll(/(\p{M})\1+/gu, '$1')
    .replaceAll(/((?:[\u0300-\u036F]|[\u1AB0-\u1AFF]|[\u1DC0-\u1DFF]|[\u20D0-\u20FF]){2})\p{M}+/gu, '$1')
    .replaceAll(/(\p{M}{6})\p{M}+/gu, '$1')
    .trim();
  if (!/[\p{L}\p{N}\p{S}]/u.test(name)) return null;
  return [...name].length > longest ? null : name;
}

/**
 * Control characters, those that change the direction of writing, and all others that show nothing. Some letters and the
 * empty Braille pattern show nothing either.
 */
const INVISIBLE = /[\p{Cc}\p{Cf}\p{Co}\p{Cs}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}\u2800]/u;

/** What shows nothing by itself, but changes how the character before it is written. */
const SHAPERS: readonly { readonly shaper: RegExp; readonly after: RegExp }[] = [
  {
    // Joiners, between letters that join.
    shaper: /[\u200C\u200D]/,
    after:
      /[\p{Script=Arabic}\p{Script=Syriac}\p{Script=Mongolian}\p{Script=Devanagari}\p{Script=Bengali}\p{Script=Gurmukhi}\p{Script=Gujarati}\p{Script=Oriya}\p{Script=Tamil}\p{Script=Telugu}\p{Script=Kannada}\p{Script=Malayalam}\p{Script=Sinhala}\p{Script=Khmer}\p{Script=Myanmar}]/u,
  },
  // One picture of several.
  { shaper: /\u200D/, after: /[\p{Extended_Pictographic}\p{Emoji_Modifier}]/u },
  { shaper: /[\u180B-\u180F]/, after: /\p{Script=Mongolian}/u },
  // Which form of a character a family writes.
  { shaper: /[\u{E0100}-\u{E01EF}]/u, after: /\p{Script=Han}/u },
];

function withoutInvisible(text: string): string {
  let kept = '';
  let before = '';
  for (const one of text) {
    const shapes = (): boolean => SHAPERS.some(({ shaper, after }) => shaper.test(one) && after.test(before));
    if (INVISIBLE.test(one) && !shapes()) continue;
    kept += one;
    before = one;
  }
  return kept;
}

/** Capital letters of other scripts that look like Latin ones. */
const FOREIGN = 'АВЕЅІЈКМНОРСТУҮХԚԜԀҺΑΒΕΖΗΙΚΜΝΟΡΤΥΧϹ';
const LATIN = 'ABESIJKMHOPCTYYXQWDHABEZHIKMNOPTYXC';

/** Two names that look the same have the same key: case, width, script and what is invisible do not count. */
export function nameKey(name: string): string {
  return [...name.normalize('NFKC').toUpperCase()]
    .filter((one) => !INVISIBLE.test(one))
    .map((one) => LATIN[FOREIGN.indexOf(one)] ?? one)
    .join('');
}

/** Unicode does not take the stroke from these letters. */
const STROKED: Readonly<Record<string, string>> = { Ø: 'O', Ł: 'L', Đ: 'D' };

/** The key of a name as it is typed on a keyboard without accents. */
export function plainKey(name: string): string {
  const plain = nameKey(name.normalize('NFD').replaceAll(/[\u0300-\u036F]/g, ''));
  return plain.replaceAll(/[ØŁĐ]/g, (one) => STROKED[one] ?? one);
}

export function sameName(a: string, b: string): boolean {
  return nameKey(a) === nameKey(b);
}
