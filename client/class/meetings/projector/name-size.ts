/** Computes the largest font size at which a whole name fits a wall cell, on a few lines, and at which tiles fit the wall. */

/** Letter widths in ems, for bold text in the widest common fonts. Used if the browser cannot measure text. */
const WIDTHS: readonly (readonly [letters: RegExp, width: number])[] = [
  [/[\p{Script=Han}\p{Script=Hangul}\p{Script=Hiragana}\p{Script=Katakana}]/u, 1],
  [/[ijlftr.,'’I-]/, 0.45],
  [/\s/, 0.35],
  [/[mwMW]/, 1.05],
  [/\p{Lu}/u, 0.8],
];
const LETTER = 0.7;
/** A word longer than this is hyphenated if it does not fit. */
const LONGEST = 18;
/** The soft hyphen. It is visible only if the line breaks there. */
export const SOFT_HYPHEN = '\u00ad';
const LINE = 1.15;
const MAX_LINES = 4;

const guessed = (text: string): number =>
  [...text].reduce((sum, one) => sum + (WIDTHS.find(([letters]) => letters.test(one))?.[1] ?? LETTER), 0);

/** The font size for measuring widths. Browsers round slightly differently when they draw. */
const MEASURED_AT = 100;
const SLACK = 1.02;

let ruler: OffscreenCanvasRenderingContext2D | null | undefined;
const widths = new Map<string, number>();

function widthOf(text: string): number {
  const known = widths.get(text);
  if (known !== undefined) return known;
  if (ruler === undefined) {
    ruler = typeof OffscreenCanvas === 'undefined' ? null : new OffscreenCanvas(1, 1).getContext('2d');
    if (ruler !== null) ruler.font = `600 ${MEASURED_AT}px ${getComputedStyle(document.body).fontFamily}`;
  }
  const width = ruler === null ? guessed(text) : (ruler.measureText(text).width / MEASURED_AT) * SLACK;
  widths.set(text, width);
  return width;
}

const VOWEL = /[aeiouyäöü]/i;

/** Finds a break near the middle, before a consonant and a vowel. Syllables begin that way in most languages. */
function middleOf(letters: readonly string[]): number {
  const half = Math.ceil(letters.length / 2);
  const begins = (at: number): boolean => !VOWEL.test(letters[at] ?? 'a') && VOWEL.test(letters[at + 1] ?? '');
  return [half, half + 1, half - 1, half + 2, half - 2].find(begins) ?? half;
}

/** Splits a name at possible line breaks: after a space or hyphen, before a capital, and inside a long word. */
export function splitAtBreaks(name: string): readonly string[] {
  const pieces = name.replaceAll(/[\s-](?=.)|\p{Ll}(?=\p{Lu})/gu, '$&\n').split('\n');
  return pieces.flatMap((piece) => {
    const letters = [...piece];
    if (piece.trimEnd().length <= LONGEST) return [piece];
    const half = middleOf(letters);
    return [letters.slice(0, half).join('') + SOFT_HYPHEN, letters.slice(half).join('')];
  });
}

const lineOf = (pieces: readonly string[]): string =>
  pieces
    .join('')
    .trimEnd()
    .replace(/\u00ad$/, '-')
    .replaceAll(SOFT_HYPHEN, '');

/** The smallest possible width of the longest line, using at most `lines` lines. */
function widthIn(lines: number, pieces: readonly string[]): number {
  const all = widthOf(lineOf(pieces));
  if (lines === 1) return all;
  const ways = pieces
    .slice(1)
    .map((_, i) => Math.max(widthOf(lineOf(pieces.slice(0, i + 1))), widthIn(lines - 1, pieces.slice(i + 1))));
  return Math.min(all, ...ways);
}

/** The font size for a cell of this width and height, all in pixels. Never larger than `most`. */
export function nameFontSize(name: string, width: number, height: number, most: number): number {
  const pieces = splitAtBreaks(name);
  const sizes = Array.from({ length: MAX_LINES }, (_, i) =>
    Math.min(height / ((i + 1) * LINE), width / widthIn(i + 1, pieces)),
  );
  return Math.floor(Math.min(most, Math.max(...sizes)) * 10) / 10;
}

/** Picks the column count and cell size that make the names most readable, favouring those in the smallest font. */
export function nameGridFor(
  names: readonly string[],
  width: number,
  height: number,
): { readonly columns: number; readonly width: number; readonly height: number } {
  // Of equally good layouts, the first one wins.
  const ways = (names.length < 7 ? [1] : [2, 3, 4, 5, 6]).map((columns) => {
    const cell = { columns, width: width / columns, height: height / Math.max(1, Math.ceil(names.length / columns)) };
    const sizes = names.map((name) => nameFontSize(name, cell.width * 0.92, cell.height * 0.9, height / 12));
    return { cell, effort: sizes.reduce((sum, size) => sum + size ** -2, 0) };
  });
  return ways.reduce((best, way) => (way.effort < best.effort ? way : best)).cell;
}

type Size = Readonly<Record<'width' | 'height', number>>;

/** The grid in which this many tiles get the largest type. The `area` is in pixels, and what a tile `needs` is in ems. */
export function tileGridFor(count: number, area: Size, needs: Size): Record<'columns' | 'rows' | 'size', number> {
  return Array.from({ length: Math.max(1, count) }, (_, i) => {
    const columns = i + 1;
    const rows = Math.ceil(count / (i + 1));
    const size = Math.min(area.width / columns / needs.width, area.height / rows / needs.height, area.height / 8);
    return { columns, rows, size };
  }).reduce((best, one) => (one.size > best.size ? one : best));
}
