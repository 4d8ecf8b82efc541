/** Formulas and pictures in an instructor's text. */
import { within } from '@testing-library/svelte';
import { cleanup, render } from '../../support/render.ts';
import { afterEach, expect, test, vi } from 'vitest';
import OwnResults from '#client/class/marks/results/OwnResults.svelte';
import Markdown from '#client/ui/parts/markdown/Markdown.svelte';
import QuestionCard from '#client/learning/questions/QuestionCard.svelte';
import SlidesEditor from '#client/class/meetings/steps/SlidesEditor.svelte';
import { keyOwnQuestion } from '#shared/class/base/questions.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { eventually } from '../../../support/eventually.ts';
import * as assets from '#client/platform/browser/assets.ts';

// KaTeX refuses a page without a doctype, and this one has no server to fetch styles from.
Object.defineProperty(document, 'compatMode', { value: 'CSS1Compat', configurable: true });
vi.spyOn(assets, 'loadStyles').mockResolvedValue();

afterEach(cleanup);

const ID = 'a'.repeat(32);
const shown = (text: string) => render(Markdown, { text, rich: true }).container;

async function formulasIn(page: Element, least = 1) {
  await eventually(() => page.querySelectorAll('math').length >= least, 'KaTeX');
  return [...page.querySelectorAll('math annotation')].map((one) => one.textContent);
}

test.each([
  ['**$2f+1$** nodes cost $5, and the $i$th has $a_i * b_i$', ['2f+1', 'i', 'a_i * b_i']],
  ['$$\na\n- b\n$$', ['\na\n- b\n']],
  ['size | why\n-|-\n$|Q|$ | 至少\\(n\\)个', ['|Q|', 'n']],
])('%j is typeset, with MathML', async (text, formulas) => {
  expect(await formulasIn(shown(text))).toEqual(formulas);
});

const NESTED = String.raw`\begin{equation} v=\begin{cases}a&b\end{cases} \end{equation}`;
const MATRICES = String.raw`\begin{matrix} \begin{matrix}a\end{matrix} & b \end{matrix}`;

test.each([
  [`${NESTED} and ${MATRICES}`, 'p', [NESTED, MATRICES]],
  ['> $$\n> 2q - n\n> $$', 'blockquote', ['2q - n']],
  ['> > \\[\n> > q\n> > > n\n> > \\]', 'blockquote blockquote', ['q > n']],
  ['> 1. So\n>    $$\n>    a\n>    - b\n>    $$\n> 2. $c$', 'blockquote li', ['a - b']],
  ['- > $$\n  > a\n  > =\n  > b\n  > $$', 'li blockquote', ['a = b']],
  ['> $$\nq\n> n\n- f\n$$', 'blockquote', ['q > n - f']],
  ['1. So\n$$\na\n+ b\n$$\n2. $c$', 'ol', ['a + b', 'c']],
  ['# $$\na\n$$\n$b$', 'h2', ['a']],
  ['|a|b|\n|-|-|\n|$5|6$|\n|$2|Q|$|$\\|v\\|$|', 'tbody', ['2|Q|', '\\|v\\|']],
  ['[in $[0, n)$](https://example.org)', 'a', ['[0, n)']],
  ['*so $a^* = b$ holds*', 'em', ['a^* = b']],
  ['~~~\necho $$\n~~~\n$$x$$', 'p', ['x']],
])('the formulas in %j are rendered inside the first “%s” element', async (text, selector, expected) => {
  const formulas = await formulasIn(shown(text).querySelector(selector));
  expect(formulas.map((tex) => tex.replaceAll(/\s+/g, ' ').trim())).toEqual(expected);
});

test('a formula adds no space around itself', async () => {
  const page = shown('($x$)');
  await formulasIn(page);
  expect(page.textContent).toMatch(/^\(x+\)$/);
});

test.each([
  ['$5 and $10', null],
  ['$5-$10, or $HOME/$USER', null],
  ['5$ or 10$', null],
  ['$5 (US$), $5 or 6$', null],
  ['$, $$, $$$ or $$$$', null],
  ['- Disk: $$\n- Memory: $$', 'Disk: $$Memory: $$'],
  ['| a | b |\n|-|-|\n| c | $$ |\n| $$ | $$ |', 'abc$$$$$$'],
  ['a\uFFFEb\uFFFE \uFDD0', null],
  ['![a](https://example.org/a.png)', null],
  ['\\$x\\$ `$y$`', '$x$ $y$'],
  ['```sh\necho $a$\n$$\nb\n$$\n```', 'echo $a$\n$$\nb\n$$'],
])('%j stays text', (text, expected) => {
  const page = shown(text);
  expect(page.querySelector('.formula, img')).toBeNull();
  expect(page.textContent).toBe(expected ?? text);
});

test.each([
  ['\\def\\a{\\a}\\a', 'can’t define commands'],
  ['\\newcommand{\\a}[1]{\\a{#1#1}}\\a x', 'can’t define commands'],
  ['\\begin{alignedat}{999999999}a\\end{alignedat}', 'too complex'],
  ['\\frac{1}', 'Check this formula'],
])(
  'the invalid formula %s stays text, with an error only in the editor, and other formulas are typeset',
  async (tex, words) => {
    const page = shown(`$${tex}$ and $x$`);
    expect(await formulasIn(page)).toEqual(['x']);
    expect(page.textContent).toContain(`$${tex}$ and`);
    const editor = render(SlidesEditor, { slides: [`$${tex}$`], rich: true }).container;
    expect(editor.textContent).toContain(words);
  },
);

test('a question’s summary is typeset', async () => {
  const question = keyOwnQuestion(paxos.outline, {
    text: 'Is $n=2f+1$?',
    options: ['Yes', 'No'],
    answer: 0,
    rich: true,
  });
  const { container } = render(OwnResults, { ticket: { own: [{ question, tally: {} }] } });
  expect(await formulasIn(container.querySelector('summary'))).toEqual(['n=2f+1']);
});

test('a formula can’t link to anything or load anything', async () => {
  const page = shown('$\\href{javascript:alert(1)}{x} \\includegraphics{/a.png}$');
  await formulasIn(page);
  expect(page.querySelector('[href], [src]')).toBeNull();
});

test('a picture’s Markdown description becomes its alt text', () => {
  expect(shown(`![log\\[i+1\\] of $n$](picture:${ID})`).querySelector('img')?.alt).toBe('log[i+1] of $n$');
});

const card = (rich: boolean) => {
  const written = {
    text: 'Is $q$ enough?',
    options: ['$o$', '> 3', `![Sets](picture:${ID})`],
    explanation: '*So* $e$',
  };
  const question = keyOwnQuestion(paxos.outline, { ...written, answer: 0, rich });
  return render(QuestionCard, { question, answer: 'a', onanswer: () => undefined }).container;
};

test('a rich question has formulas and pictures in its text, options and explanation', async () => {
  const page = card(true);
  expect(await formulasIn(page, 4)).toEqual(['q', 'o', 'o', 'e']);
  expect(within(page).getByRole('button', { name: 'C Sets' }).querySelector('img').src).toContain(ID);
  expect(page.textContent).toContain('> 3');
});

test('material without the rich-text flag shows formula and picture syntax as plain text', () => {
  const text = `$x_1$ and $$y$$ ![a](picture:${ID})`;
  expect(render(Markdown, { text }).container.textContent).toBe(text);
  expect(card(false).textContent).toMatch(/\$o\$.*\*So\* \$e\$/s);
});
