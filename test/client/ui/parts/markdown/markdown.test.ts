/** An instructor's Markdown is shown as elements, and everything outside the subset as the text that was typed. */
import { cleanup, render } from '../../../support/render.ts';
import { afterEach, expect, test } from 'vitest';
import Markdown from '#client/ui/parts/markdown/Markdown.svelte';
import { firstLine } from '#client/ui/words/first-line.ts';

afterEach(cleanup);

const shown = (text: string): HTMLElement => render(Markdown, { text }).container;
const texts = (text: string, selector: string): string[] =>
  [...shown(text).querySelectorAll(selector)].map(({ textContent }) => textContent);

test.each([
  ['## Quorums\n### Why', 'h2', ['Quorums']],
  ['## Quorums\n### Why', 'h3', ['Why']],
  ['a **b** *c* _d_ **e *f***', 'strong, em', ['b', 'c', 'd', 'e f', 'f']],
  ['3. a\n4. b\n   - c', 'ol[start="3"] > li > ul > li', ['c']],
  ['> Lamport', 'blockquote', ['Lamport']],
  ['`n*2*k` and `a_b_c &amp; <T>`', 'code', ['n*2*k', 'a_b_c &amp; <T>']],
  ['```go\nif a < b {\n\tx  := 1\n\n---\n}\n```', 'pre', ['if a < b {\n\tx  := 1\n\n---\n}']],
  ['n | quorum\n-|-:\n3 | 2', 'th, td', ['n', 'quorum', '3', '2']],
  ['**注意：**这里的**“多数派”**是*过半*的', 'strong, em', ['注意：', '“多数派”', '过半']],
  ['见https://example.org/a。然后', 'a', ['https://example.org/a']],
])('%j renders the elements %s', (text, selector, expected) => {
  expect(texts(text, selector)).toEqual(expected);
});

test.each([
  'List<T> and a < b && c',
  '&amp; &#65; &lt;',
  '<script>alert(1)</script>',
  '<img src=x onerror=alert(1)>',
  '<!-- a comment -->',
  '![a picture](https://example.org/a.png)',
  '[a](javascript:alert(1)) [b](data:text/html,x) [c](/desk) <mailto:a@example.org>',
  '[a](https://example.org@example.com)',
  '[1]: https://example',
  'n*2*k, 2**n or 2**k, (a+b)*c*d and max_round_seen',
  '~5 ms to ~9 ms',
  'a | b\n-|-\n1 | x || y',
])('%j is shown literally, not as markup', (text) => {
  const page = shown(text);
  expect(page.textContent).toBe(text);
  expect(page.querySelector('script, img, em, strong, a:not([href="https://example/"])')).toBeNull();
});

const FORMULAS = String.raw`$\bar{v}_{1} = \bar{v}_{2}$
$Q = \{a, b\}$
\bar{v}_{1} = \bar{v}_{2} and Q = \{a, b\}
\(a *b* \_ c\) and \[x_{i} \, y_{j}\]
$$\sum_{i} x_{i} \\ \#Q$$
$ x _i + y_ j $
a*b*c, n_1 < n_2, x_{i} + y_{j}, α*β*γ
a \\ b \, c \; \|v\| 50\%
x^* , y^*, z^{*} + w^{*}
(a+b)_i + (c)_{j} and |Q|_1 = |R|_
{a}*{b}*{c} and 2*|Q|*|R|
设$v_{1}*v_{2}*w$为值`.split('\n');

test.each(FORMULAS)('the formula %s keeps its characters wherever it stands', (formula) => {
  expect(texts(formula, 'p')).toEqual([formula]);
  expect(texts(`# ${formula}\n- ${formula}\n\n> ${formula}`, 'h2, li, p')).toEqual([formula, formula, formula]);
  expect(firstLine(`# ${formula}`)).toBe(formula);
});

test.each([
  '$$\na_{1} \\\\\n- b\n=\n+ c\n$$',
  '\\[\n- x\n\\]',
  '\\begin{align*}\na &= 1 \\\\\n- b &= 2\n\\end{align*}',
])('the lines of %j are not read as Markdown', (formula) => {
  expect(texts(formula, 'p')).toEqual([formula.replaceAll('\n', '')]);
});

test.each(['|Q|', '|Q| > n/2', '2|Q| + |R|', '$|Q|$', '$P(a | b)$', '$\\|v\\|$'])(
  'the formula %s stays in one table cell despite its vertical bars',
  (formula) => {
    const table = `| ${formula} | b |\n|---|---|\n| 1 | ${formula} |\n|2|3|`;
    expect(texts(table, 'th, td')).toEqual([formula, 'b', '1', formula, '2', '3']);
  },
);

test.each([
  ['$5 and **more** than $10', 'strong', ['more']],
  ['from $5 to *about* US$10', 'em', ['about']],
  ['**$x_{1}$** and _so $a_ = b$ holds_', 'strong, em', ['$x_{1}$', 'so $a_ = b$ holds']],
  ['`$a` or **b** or `c$`, `$x_1$`', 'code, strong', ['$a', 'b', 'c$', '$x_1$']],
  ['```\necho $a_b$ \\{\n```', 'pre', ['echo $a_b$ \\{']],
  ['|Cost ($)|Tax ($)|\n|-|-|\n|$5|$10|\n|5$|10$|', 'th, td', ['Cost ($)', 'Tax ($)', '$5', '$10', '5$', '10$']],
  ['\\*a\\* \\_b\\_ \\$5 \\[1\\]', 'p', ['*a* _b_ $5 [1]']],
  ['https://example.org/$a_b$', 'a[href$="/$a_b$"]', ['https://example.org/$a_b$']],
  ['Paxos**很重要**，(_a_) and “_b_”', 'strong, em', ['很重要', 'a', 'b']],
])('Markdown mixed with formulas or prices, %j, renders the elements %s', (text, selector, expected) => {
  expect(texts(text, selector)).toEqual(expected);
});

test('a link says where it leads, and opens in a new tab', () => {
  const page = shown('[example.com](https://example.org/paper)');
  expect(page.textContent).toBe('example.com (example.org)');
  expect(page.querySelector('a')).toMatchObject({ href: 'https://example.org/paper', rel: 'noopener noreferrer' });
});

test.each(['>', '- ', '1. ', '> - ', '*a **b ', '[', '![', '[a](', '`a``', '**注', '$a ', '\\(', '|a'])(
  '%j repeated 300 times is rendered to its end, without deeply nested elements',
  (unit) => {
    const page = shown(`${unit.repeat(300)}end`);
    expect(page.textContent).toContain('end');
    expect(page.querySelector('* > '.repeat(20) + '*')).toBeNull();
  },
);

test('firstLine returns a text’s first line without its markup', () => {
  expect(['\n# A *quorum*\nmore', '- one\n- two', '```\nx = 1\ny\n```', ''].map(firstLine)).toEqual([
    'A quorum',
    'one',
    'x = 1',
    '',
  ]);
});
