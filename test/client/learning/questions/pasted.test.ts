/** What a slide takes from the clipboard. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readMarkdown } from '#client/ui/parts/markdown/markdown-nodes.ts';
import { pastedTableOf, isPastedPicture } from '#client/learning/questions/pasted.ts';

const TABLE = '<style>td { color: black }</style><table><tr><td>n</td></tr></table>';
const tableOf = (text: string, html = TABLE) => pastedTableOf({ text, html, fileNames: [] });

test.each([
  ['cells', 'text', 'n\tq\r\n3\t2\r\n', TABLE],
  ['a cell with an address', 'text', 'https://example.org', TABLE],
  ['a paragraph with a figure', 'text', 'Quorums', '<p class=MsoNormal>Quorums<img src="a.png"></p>'],
  ['text without HTML', 'text', 'Quorums', ''],
  ['a screenshot', 'a picture', '', ''],
  ['a figure in a document', 'a picture', '\uFFFC\r\n', ''],
  ['a web page’s picture', 'a picture', 'q > n', '<meta charset="utf-8"><img alt="q > n" src="a.png">'],
  ['a picture with its address', 'a picture', 'https://example.org/a?size=2', ''],
  ['a file', 'a picture', 'C:\\My slides\\image.png', ''],
])('copying %s pastes %s', (_, expected, text, html) => {
  expect(isPastedPicture({ text, html, fileNames: ['image.png'] }) ? 'a picture' : 'text').toBe(expected);
});

test.each([
  ['\tq\r\n$3\t\r\n', '|  | q |\n| --- | --- |\n| $3 |  |'],
  ['n\t"two\n""lines"""\n3\t2', '| n | two "lines" |\n| --- | --- |\n| 3 | 2 |'],
  ['Sizes\nn \t"q"\n3 \t2\nSource', 'Sizes\n\n| n | "q" |\n| --- | --- |\n| 3 | 2 |\n\nSource'],
  ['one cell\r\n', null],
  ['a\tb\n1\t2\t3', null],
  ['if a {\n\tb()\n\tc()\n}', null],
])('the cells %j become the table %j', (text, table) => {
  expect(tableOf(text)).toBe(table);
});

test('pasted text with tabs is not turned into a table if its HTML has no table', () => {
  expect(tableOf('mov\ta\nadd\tb', '<pre>mov a</pre>')).toBeNull();
});

test('Markdown characters in pasted cells are escaped, so each cell renders as it was copied', async () => {
  const unit = fc.constantFrom(...'a 5 $ $5 * _ | [ ] ( ) ! <b> &amp; # - `a \\a \\( 中'.split(' '), 'a b');
  const cell = fc.string({ unit, maxLength: 6 });
  const textOf = (node) => (typeof node === 'string' ? node : node.children.map(textOf).join(''));
  await fc.assert(
    fc.property(cell, cell, (a, b) => {
      const [table] = readMarkdown(tableOf(`a\tb\tc\n1\t${a}\t${b}`), { rich: true });
      expect(table.children[1].children[0].children.map(textOf)).toEqual(['1', a, b]);
    }),
    { seed: 1, numRuns: 2000 },
  );
});
