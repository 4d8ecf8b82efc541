/** A file that a spreadsheet opens in columns, wherever it is opened. */
import Papa from 'papaparse';
import { expect, test } from 'vitest';
import { csvText } from '#client/class/base/csv-text.ts';

const ROWS = [{ name: 'Lee, Bo; 王', seconds: 12.5 }];

test.each([
  ['en-US', 'name,seconds\r\n"Lee, Bo; 王",12.5'],
  ['zh-CN', 'name,seconds\r\n"Lee, Bo; 王",12.5'],
  ['de-DE', 'name;seconds\r\n"Lee, Bo; 王";12,5'],
  ['fr-FR', 'name;seconds\r\n"Lee, Bo; 王";12,5'],
])('a CSV has semicolons where Excel expects them: %s', (language, text) => {
  expect(csvText(['name', 'seconds'], ROWS, language)).toBe(`\uFEFF${text}`);
});

test.each([
  'Ed;=1+10;',
  'Ed,=1+10,',
  'Ed\t@SUM(1)',
  'Ed; +1',
  'Ed;"=1',
  'Ed\r\n-1+2',
  ' =1',
  '\t=1',
  '\r=1',
  '\n=1',
  '\u3000＝1',
])('no part of %j becomes a formula, whichever separator the spreadsheet uses', (text) => {
  for (const language of ['en-US', 'de-DE']) {
    const csv = csvText(['id', text], [{ id: 1, [text]: text }], language);
    const cells = [',', ';', '\t'].flatMap((delimiter) => Papa.parse<string[]>(csv, { delimiter }).data.flat());
    expect(cells.filter((cell) => /^[\s"]*[=+\-@＝]/.test(cell))).toEqual([]);
  }
});

test.each([
  ['en-US', 'Lee; Bo', '"Lee; Bo",-1.5'],
  ['en-US', 'Late, -10%', '"Late, -10%",-1.5'],
  ['de-DE', 'Lee, Bo', '"Lee, Bo";-1,5'],
])('in %s, %j is only quoted, and a negative number stays a number', (language, name, line) => {
  expect(csvText(['name', 'seconds'], [{ name, seconds: -1.5 }], language).split('\r\n')[1]).toBe(line);
});
