/**
 * Hides the formulas in an instructor's text from Markdown, which would take their underscores, stars, bars and
 * backslashes for markup. Unicode reserves 32 noncharacters for such internal use, and ASCII has 32 punctuation marks.
 */
const MARKS = '!"#$%&\'()*+,-./:;<=>?@[\\]^_`{|}~';
const FIRST_STAND_IN = 0xfdd0;
/** Two more noncharacters enclose a formula that is to be typeset, and keep its lines together. */
const EDGE = '\uFFFE';
const LINE_BREAK = '\uFFFF';

export function mask(text: string): string {
  return text.replaceAll(/[!-/:-@[-`{-~]/g, (mark) => String.fromCharCode(FIRST_STAND_IN + MARKS.indexOf(mark)));
}

export function unmask(text: string): string {
  return text
    .replaceAll(EDGE, '')
    .replaceAll(LINE_BREAK, '\n')
    .replaceAll(/[\uFDD0-\uFDEF]/g, (standIn) => MARKS.charAt(standIn.charCodeAt(0) - FIRST_STAND_IN));
}

/** A formula may have several lines, but ends with its paragraph and contains no code. */
const LINES = /(?:[^`\n]|\n(?![ \t]*\n))+?/.source;

const FORMULAS = [
  String.raw`\$\$${LINES}\$\$`,
  String.raw`\\\(${LINES}\\\)`,
  // Around plain words, these are escaped brackets.
  String.raw`\\\[(?![\w ]*\\\])${LINES}\\\]`,
  String.raw`\\begin\{${LINES}\\end\{[\w*]+\}`,
  // Prices have a space before the next dollar sign, or a digit after it.
  /\$(?![\s),.])(?:\\[^`\n]|[^\\$`\n])*?(?:\\[^`\n]|[^\s\\$`])\$(?![a-z\d])/.source,
  /\$ (?=[^$\n]*[\\^_{])[^$`\n]+ \$(?!\d)/.source,
];

/** No formula begins within code, an address or an escape, or with the dollar sign of "5$". */
const OTHER = /`[^`\n]+`|https?:\/\/[!-~]+|\\.|[a-z\d]\$(?!\$)/.source;
const FORMULA_OR_OTHER = new RegExp(`(${FORMULAS.join('|')})|${OTHER}`, 'gi');

export function maskFormulas(markdown: string): string {
  return markdown.replaceAll(FORMULA_OR_OTHER, (found, formula?: string) => (formula ? mask(found) : found));
}

/** A formula with an English ending, as in "the $i$th round". */
const WITH_ENDING = /\$[^\s$`]+\$(?=(?:th|st|s)\b)/.source;
const PICTURE = /!\[((?:\\.|[^\\\]\n])*)\]\(picture:\w+\)/g;
const RICH_OR_OTHER = new RegExp(`(${[...FORMULAS, WITH_ENDING].join('|')})|${PICTURE.source}|${OTHER}`, 'gi');

/** Masks the formulas in a way that lets `splitFormulas` find them again. */
export function encloseFormulas(markdown: string): string {
  const enclose = (formula: string): string => EDGE + mask(formula).replaceAll('\n', LINE_BREAK) + EDGE;
  return markdown.replaceAll(RICH_OR_OTHER, (found, formula?: string) => (formula ? enclose(found) : found));
}

/** Text and formulas by turns, beginning with text. */
export function splitFormulas(enclosed: string): readonly string[] {
  return enclosed.split(EDGE).map(unmask);
}

export function hasFormula(markdown: string): boolean {
  return encloseFormulas(markdown) !== markdown;
}

/** A formula without its delimiters, and whether it stands on a line of its own. */
export function texOf(formula: string): { readonly tex: string; readonly display: boolean } {
  const [opening = ''] = /^(\$\$?|\\[([])/.exec(formula) ?? [];
  const tex = formula.slice(opening.length, formula.length - opening.length);
  return { tex, display: opening !== '$' && opening !== '\\(' };
}

/** Puts each picture's description in its place. */
export function withoutPictures(markdown: string): string {
  return markdown.replaceAll(PICTURE, '$1');
}
