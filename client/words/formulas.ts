/**
 * Hides the formulas in an instructor's text from Markdown, which would take their underscores, stars, bars and
 * backslashes for markup. Unicode reserves 32 noncharacters for such internal use, and ASCII has 32 punctuation marks.
 */
const MARKS = '!"#$%&\'()*+,-./:;<=>?@[\\]^_`{|}~';
const FIRST_STAND_IN = 0xfdd0;

export function mask(text: string): string {
  return text.replaceAll(/[!-/:-@[-`{-~]/g, (mark) => String.fromCharCode(FIRST_STAND_IN + MARKS.indexOf(mark)));
}

export function unmask(text: string): string {
  return text.replaceAll(/[\uFDD0-\uFDEF]/g, (standIn) => MARKS.charAt(standIn.charCodeAt(0) - FIRST_STAND_IN));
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
