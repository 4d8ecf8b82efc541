/** Where a formula begins and ends in an instructor's text. Phones use this without loading the Markdown parser. */

/** A formula may have several lines, but ends with its paragraph and contains no code. */
const CHARACTER = /(?:\\[^`\n]|\\(?=\n)|[^\\`\n]|\n(?![ \t]*\n))/.source;

const DELIMITED = new RegExp(
  `^(?:${[
    // A run of three dollar signs is a price range, unless the next formula begins there.
    String.raw`\$\$(?!\s*\$)(?:(?!\$\$)${CHARACTER})+\$\$(?!\$+(?![\w\\$]))`,
    String.raw`\\\((?:(?!\\\()${CHARACTER})+?\\\)`,
    // `\[` and `\]` around plain words are escaped brackets, not a formula.
    String.raw`\\\[(?![\w ]*\\\])(?:(?!\\\[)${CHARACTER})+?\\\]`,
    // `$…$`, except for prices, which have a space before the next dollar sign or a digit after it.
    /\$(?![\s),.])(?:\\[^`\n]|[^\\$`\n])*?(?:\\[^`\n]|[^\s\\$`])\$(?![a-z\d])/.source,
    /\$ (?=[^$\n]*[\\^_{])[^$`\n]+ \$(?!\d)/.source,
    // An English ending, as in "the $i$th round".
    /\$[^\s$`]+\$(?=(?:th|st|s)\b)/.source,
  ].join('|')})`,
  'i',
);
/** A price and the text up to another dollar sign, as in "$5 (US$)" or "$5 or 6$". */
const PRICE = /^\$\d[^\\^_{=<>]*(?:\(|\bUS| (?:or|and|to) [\d.,]+|[，。；、][\u4e00-\u9fff]*)\$$/;
const FROM_BEGIN = new RegExp(String.raw`^\\begin\s*\{([\w*]+)\}${CHARACTER}+`);

/** If the matching `\end` is missing, the last one closes the formula, so that the editor can explain the fault. */
function environmentAt(source: string): string | undefined {
  if (!source.startsWith('\\begin') || !source.includes('\\end')) return undefined;
  const [paragraph = '', outer] = FROM_BEGIN.exec(source) ?? [];
  let formula: string | undefined;
  let depth = 0;
  for (const { 0: command, 1: edge, 2: name, index } of paragraph.matchAll(/\\(begin|end)\s*\{([\w*]+)\}/g)) {
    if (edge === 'end') formula = paragraph.slice(0, index + command.length);
    if (name === outer) depth += edge === 'begin' ? 1 : -1;
    if (depth === 0) break;
  }
  return formula;
}

/** The formula with which `source` begins, with its delimiters. `before` is the plain text that precedes it. */
export function formulaAt(source: string, before = ''): string | undefined {
  // No formula begins in the middle of "5$" or "$$$".
  if (/^(?:[a-z\d]\$(?!\$)|\$\$\$)/i.test((before.at(-1) ?? ' ') + source.slice(0, 2))) return undefined;
  if (before.endsWith('$$')) return undefined;
  const formula = DELIMITED.exec(source)?.[0] ?? environmentAt(source);
  return formula === undefined || PRICE.test(formula) ? undefined : formula;
}

const PICTURE = /!\[((?:\\.|[^\\\]\n])*)\]\(picture:\w+\)/g;
/** What may begin a formula, and what can't contain one: code, an address or a picture. */
const LANDMARK = [
  /(?<fence>`{3,}|~{3,})[^`\n]*\n[^]*?(?:\k<fence>|$)/,
  /(?<ticks>`+)(?!`).*?[^`\n]\k<ticks>(?!`)|`+/,
  /https?:\/\/[!-{}~]+/,
  PICTURE,
  /\\.|\$/,
]
  .map(({ source }) => source)
  .join('|');

/** Splits text into alternating text and formulas, beginning with text. A formula that `counts` rejects stays text. */
export function splitFormulas(
  text: string,
  counts: (formula: string, before: string) => boolean = () => true,
): readonly string[] {
  const landmarks = new RegExp(LANDMARK, 'gi');
  const parts: string[] = [];
  let from = 0;
  for (let found = landmarks.exec(text); found !== null; found = landmarks.exec(text)) {
    const before = text.slice(from, found.index);
    const formula = formulaAt(text.slice(found.index), before.at(-2) === '\\' ? '' : before);
    if (formula === undefined || !counts(formula, before)) continue;
    parts.push(before, formula);
    from = landmarks.lastIndex = found.index + formula.length;
  }
  return [...parts, text.slice(from)];
}

/**
 * Masks each formula with a word of the same length, so that the positions of other markup can be found. The word's
 * letter isn't ASCII, so that a star beside it doesn't look like a product.
 */
export function maskFormulas(text: string, counts?: (formula: string, before: string) => boolean): string {
  return splitFormulas(text, counts)
    .map((part, i) => (i % 2 === 0 ? part : 'é'.repeat(part.length)))
    .join('');
}

/** "$$" after text, and again in a later list item, heading or table row, with nothing like TeX in between. */
function isTwoPrices(formula: string, before: string): boolean {
  if (!/^\$\$[^\\^_{=]*$/.test(formula) || /(?:^|\n)[ \t>]*$/.test(before)) return false;
  return /\n[ \t>]*(?:(?:[-+*]|#+|\d+[.)]) (?:\p{L}{3}|(?:.*[ ：(（])?\$\$$)|.*\|(?:.* )?\$\$$)/u.test(formula);
}

/** The text's lines. Those that a formula spans count as one. */
export function splitTextLines(text: string): readonly string[] {
  const outside = maskFormulas(text, (formula, before) => !isTwoPrices(formula, before));
  return Array.from(`${outside}\n`.matchAll(/([^\n]*)\n/g), ({ 1: line = '', index }) =>
    text.slice(index, index + line.length),
  );
}

export function hasFormula(markdown: string): boolean {
  return splitFormulas(markdown).length > 1;
}

/** A formula without its delimiters, and whether it stands on a line of its own. */
export function texOf(formula: string): { readonly tex: string; readonly display: boolean } {
  const [opening = ''] = /^(\$\$?|\\[([])/.exec(formula) ?? [];
  const tex = formula.slice(opening.length, formula.length - opening.length);
  return { tex, display: opening !== '$' && opening !== '\\(' };
}

export function withoutPictures(markdown: string): string {
  return markdown.replaceAll(PICTURE, '$1');
}
