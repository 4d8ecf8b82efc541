/** Keeps Markdown's block and table rules from splitting a formula at a line such as "- b", or at a `|`. */
import { splitTextLines, maskFormulas, splitFormulas } from '../../words/formulas.ts';

const MARKERS = /^(?:[ \t>]|(?:[-+*]|\d+[.)])[ \t])*/;
const QUOTED = /^\s*>/;

/** Rewrites one of a formula's `later` lines so that Markdown continues the block. `margin` is that of its first line. */
type Continuation = (line: string, margin: string, later: readonly string[]) => string;

export const CONTINUE = {
  /** An indented line can't interrupt a paragraph. */
  paragraph: (line) => `\n    ${line}`,
  /** A heading or a table's row has only one line. */
  line: (line) => ` ${line}`,
  /** Authors often leave out a list's indentation or a quotation's marker. */
  container: (line, margin, later) => {
    // Among lines without the marker, ">" means "greater than".
    const isQuoted = QUOTED.test(line) && [later[0], later.at(-1)].some((one = '') => QUOTED.test(one));
    const hasMargin = margin.includes('>') ? isQuoted : line.startsWith(margin);
    return `\n${hasMargin ? line : margin + line.trimStart()}`;
  },
} satisfies Record<string, Continuation>;

/** Applies a block rule so that each formula stays in the block in which it begins. */
export function readBlock<T extends { raw: string }>(
  source: string,
  continued: Continuation,
  rule: (source: string) => T | undefined,
): T | undefined {
  if (!/\$\$|\\(?:[([]|begin)/.test(source)) return rule(source);
  let margin = '';
  const lines = splitTextLines(source).flatMap((whole, i) => {
    const [first = '', ...later] = whole.split('\n');
    margin = (MARKERS.exec(first)?.[0] ?? '').replaceAll(/[^\s>]/g, ' ') || margin;
    const opening = i === 0 ? first : `\n${first}`;
    return [
      { typed: opening, read: opening },
      ...later.map((line) => ({ typed: `\n${line}`, read: continued(line, margin, later) })),
    ];
  });
  const token = rule(lines.map(({ read }) => read).join(''));
  if (token === undefined) return undefined;
  // The lexer advances by the length of `raw`, so that must be the text as it was typed.
  let left = token.raw.length;
  let length = 0;
  for (const { typed, read } of lines) {
    if (left <= 1) break;
    left -= read.length;
    length += typed.length;
  }
  return { ...token, raw: source.slice(0, length + left) };
}

/** The size of a set or an absolute value, such as |Q|. */
const BARS = /\|[^\s|](?:[^|]*[^\s|])?\|/g;
/** Prices in neighbouring cells, such as |$5|6$| or | $$ | $$ |. */
const PRICES = /^\$(?:\d[^|\\]*|\$\s*)\||^\$\|[\d.,]*\$$/;

/** Splits `row` wherever `bars`, a masked copy of the same length, has an unescaped `|`. */
function divide(row: string, bars: string): string[] {
  const cells = Array.from(`${bars} |`.matchAll(/(?:\\[^]|[^\\|])*\|/g), ({ 0: cell, index }) =>
    row.slice(index, index + cell.length - 1).trim(),
  );
  return cells.slice(cells[0] === '' ? 1 : 0, cells.at(-1) === '' ? -1 : undefined);
}

/** Splits a table row into cells. A `|` in a formula doesn't split it, nor do those in `|Q|` if the row has too many cells. */
export function cellsOf(row: string, columns = Infinity): readonly string[] {
  const isFull = divide(row, row).length === columns;
  const bars = maskFormulas(row, (formula) => !(isFull && PRICES.test(formula)));
  const cells = divide(row, bars);
  const withoutTerms = bars.replaceAll(BARS, (term) => ' '.repeat(term.length));
  return (cells.length > columns ? divide(row, withoutTerms) : cells).map((cell) =>
    splitFormulas(cell)
      .map((part, i) => (i % 2 === 0 ? part.replaceAll('\\|', '|') : part))
      .join(''),
  );
}
