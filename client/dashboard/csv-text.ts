/** Writes CSV text in the form that the user's spreadsheet expects. */
import { writeCsv } from '../../shared/files/csv.ts';

/** `language`: the language of the user who opens the file. */
export function csvText<Column extends string>(
  columns: readonly Column[],
  rows: readonly Readonly<Record<Column, string | number>>[],
  language = navigator.language,
): string {
  // Locales with a decimal comma (1,5) do not use the comma as the column separator.
  return writeCsv(columns, rows, new Intl.NumberFormat(language).format(1.5) === '1,5' ? ';' : ',');
}
