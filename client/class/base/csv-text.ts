/** Writes CSV text for spreadsheets. Column names are part of the file format, so they are not translated. */
import Papa from 'papaparse';
import { BYTE_ORDER_MARK, escapeFormulas, needsQuotes } from '#shared/files/csv.ts';

/** `language`: the language of the user who opens the file. */
export function csvText<Column extends string>(
  columns: readonly Column[],
  rows: readonly Readonly<Record<Column, string | number>>[],
  language = navigator.language,
): string {
  // Locales with a decimal comma (1,5) do not use the comma as the column separator.
  const isComma = new Intl.NumberFormat(language).format(1.5) === '1,5';
  const delimiter = isComma ? ';' : ',';
  const cell = (value: string | number): string | number => {
    if (typeof value === 'string') return escapeFormulas(value, delimiter);
    return isComma ? String(value).replace('.', ',') : value;
  };
  const data = rows.map((row) => columns.map((column) => cell(row[column])));
  const fields = columns.map((column) => escapeFormulas(column, delimiter));
  return BYTE_ORDER_MARK + Papa.unparse({ fields, data }, { delimiter, quotes: needsQuotes });
}
