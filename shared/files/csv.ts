/** Writes CSV text for spreadsheets. Column names are part of the file format, so they are not translated. */

/** Without this mark, a spreadsheet decodes Chinese text incorrectly. */
const BYTE_ORDER_MARK = '\uFEFF';

/** Characters that can start a formula in a cell, including their full-width forms. */
export const FORMULA = /^[=+\-@\t\r\n＝＋－＠]/;

/** With semicolons between the columns, numbers get a decimal comma. */
export function writeCsv<Column extends string>(
  columns: readonly Column[],
  rows: readonly Readonly<Record<Column, string | number>>[],
  separator: ',' | ';',
): string {
  const isComma = separator === ';';
  const cell = (value: string | number | null | undefined): string => {
    const plain = String(value ?? '');
    const text = isComma && typeof value === 'number' ? plain.replace('.', ',') : plain;
    if ((isComma || typeof value === 'string') && FORMULA.test(text)) return quoted(`'${text}`);
    return text.includes(separator) || /["\r\n\uFEFF]|^ | $/.test(text) ? quoted(text) : text;
  };
  const lineOf = (values: readonly (string | number)[]): string => values.map(cell).join(separator);
  const lines = rows.map((row) => lineOf(columns.map((column) => row[column])));
  return `${BYTE_ORDER_MARK}${lineOf(columns)}\r\n${lines.join('\r\n')}`;
}

const quoted = (text: string): string => `"${text.replaceAll('"', '""')}"`;
