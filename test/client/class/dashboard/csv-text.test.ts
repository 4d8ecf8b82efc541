/** A file that a spreadsheet opens in columns, wherever it is opened. */
import { expect, test } from 'vitest';
import { csvText } from '../../../../client/class/model/csv-text.ts';

const ROWS = [{ name: 'Lee, Bo; 王', seconds: 12.5 }];

test.each([
  ['en-US', 'name,seconds\r\n"Lee, Bo; 王",12.5'],
  ['zh-CN', 'name,seconds\r\n"Lee, Bo; 王",12.5'],
  ['de-DE', 'name;seconds\r\n"Lee, Bo; 王";12,5'],
  ['fr-FR', 'name;seconds\r\n"Lee, Bo; 王";12,5'],
])('a CSV has semicolons where Excel expects them: %s', (language, text) => {
  expect(csvText(['name', 'seconds'], ROWS, language)).toBe(`\uFEFF${text}`);
});
