/** What every CSV file needs for a spreadsheet to show users' text as text. */

/** Without this mark, a spreadsheet decodes Chinese text incorrectly. */
export const BYTE_ORDER_MARK = '\uFEFF';

/** The start of a formula, also in full width. A spreadsheet may drop the spaces and quotation marks before it. */
const FORMULA = String.raw`(?:[^\S\t\r\n]|")*[=+\-@＝＋－＠]`;

/**
 * Where a formula could begin in a cell, for each separator that a file may have. A spreadsheet that expects another
 * separator doesn't see the cell's quotation marks, so it also begins a cell after that separator or a line break.
 */
const FORMULA_STARTS = {
  ',': new RegExp(String.raw`(?:^|[;\t\r\n])(?=${FORMULA})`, 'g'),
  ';': new RegExp(String.raw`(?:^|[,\t\r\n])(?=${FORMULA})`, 'g'),
};

/** Puts an apostrophe before every part of a cell that a spreadsheet could calculate. */
export function escapeFormulas(text: string, separator: keyof typeof FORMULA_STARTS = ','): string {
  return text.replaceAll(FORMULA_STARTS[separator], "$&'");
}

export const hasFormula = (text: string): boolean => escapeFormulas(text) !== text;

/** Whether to quote a cell, because a spreadsheet may split at several separators at once. A number stays bare. */
export function needsQuotes(cell: unknown): boolean {
  return typeof cell === 'string' && /^'|[,;\t]/.test(cell) && !/^-?\d+,\d+$/.test(cell);
}
