/** A user's right-to-left text keeps its order in the fields and sentences of a left-to-right page. */
import { cleanup, render, screen } from '../../support/render.ts';
import { afterEach, expect, test } from 'vitest';
import { questionWords } from '#client/learning/questions/words.ts';
import { m } from '#messages';
import LimitedField from '#client/ui/parts/LimitedField.svelte';
import Markdown from '#client/ui/parts/markdown/Markdown.svelte';
import TextField from '#client/ui/parts/TextField.svelte';

afterEach(cleanup);

const HEBREW = 'כי יש promise קודם';

test.each([HEBREW, 'لأن promise أولاً!', '𞤀𞤣𞤤𞤢𞤥 2'])('a sentence isolates the right-to-left text %s', (text) => {
  expect(m.reason_yours({ text })).toBe(`Your reason: \u2068${text}\u2069`);
  expect(m.match_held_you({ name: text, time: '1:30' })).toBe(`\u2068${text}\u2069 held you back for 1:30`);
});

test('a sentence adds nothing to left-to-right text', () => {
  expect(m.reason_yours({ text: '先有 promise' })).toBe('Your reason: 先有 promise');
});

test.each([
  ['a line', LimitedField, {}],
  ['several lines', LimitedField, { rows: 2 }],
  ['a short text', TextField, {}],
])('a field for %s takes its direction from what is typed', (_, Field, props) => {
  render(Field, { label: 'Text', value: HEBREW, oninput: () => undefined, ...props });
  expect(screen.getByLabelText('Text').getAttribute('dir')).toBe('auto');
});

test.each([true, false])('an instructor’s Markdown takes its direction from its text (inline: %s)', (inline) => {
  render(Markdown, { text: HEBREW, inline });
  expect(screen.getByText(HEBREW).closest('[dir]')?.getAttribute('dir')).toBe('auto');
});

test('the heading of an instructor’s own question is isolated', () => {
  expect(questionWords([], { text: HEBREW, options: [] })).toBe(`\u2068${HEBREW}\u2069`);
});
