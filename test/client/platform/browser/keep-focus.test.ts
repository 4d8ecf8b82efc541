import { render as renderBare } from '@testing-library/svelte';
import { cleanup, fireEvent, render, screen, waitFor } from '../../support/render.ts';
import { createRawSnippet } from 'svelte';
import { afterEach, expect, test, vi } from 'vitest';
import { keepFocusNear } from '#client/platform/browser/keep-focus.ts';
import Dialog from '#client/ui/parts/Dialog.svelte';
import SureButton from '#client/ui/parts/SureButton.svelte';

/** Not `runAllTimers`: the page is shared, and a repeating timer that another file left behind would never end. */
const settle = () => vi.advanceTimersByTimeAsync(100);

afterEach(async () => {
  vi.useFakeTimers();
  cleanup();
  document.body.replaceChildren();
  // Emptying the page removes a watched element too, and that must not move the next test's focus.
  await settle();
  vi.useRealTimers();
});

const byId = (id: string): HTMLElement => document.getElementById(id) ?? expect.fail(id);
const children = createRawSnippet(() => ({ render: () => '<span>Delete</span>' }));
const landsOn = (id: string) => waitFor(() => expect(document.activeElement).toBe(byId(id)));

function page(): void {
  document.body.innerHTML = `<main id="content"><section id="section"><h2 id="heading">Homework</h2><ul id="list">
    <li id="first"><button id="one">1</button></li><li id="second"><button id="two">2</button></li></ul></section></main>`;
}

test.each([
  ['one', 'first', 'second'],
  ['two', 'second', 'first'],
  ['one', 'list', 'heading'],
  ['one', 'section', 'content'],
])('from button %s, when #%s is removed, the focus goes to #%s', async (button, removed, landing) => {
  page();
  byId(button).focus();
  keepFocusNear(byId(button));
  byId(removed).remove();
  await landsOn(landing);
});

test('the focus is left alone if a component has already moved it', async () => {
  vi.useFakeTimers();
  page();
  byId('one').focus();
  keepFocusNear(byId('one'));
  byId('first').remove();
  byId('two').focus();
  await settle();
  expect(document.activeElement).toBe(byId('two'));
});

test('when a confirmed Delete removes its button, the focus moves nearby, and again if that element is removed', async () => {
  page();
  const props = { sure: 'Really?', onsure: () => byId('first').remove(), children };
  renderBare(SureButton, { target: byId('first'), props });
  const button = screen.getByRole('button', { name: 'Delete' });
  button.focus();
  await fireEvent.click(button);
  await fireEvent.click(button);
  await landsOn('second');
  byId('list').remove();
  await landsOn('heading');
});

test.each([
  ['its button', [], 'one'],
  ['the next item, if its own was deleted', ['first'], 'second'],
])('a dialog that is taken away returns the focus to %s', async (_, removed, landing) => {
  page();
  byId('one').focus();
  const { unmount } = render(Dialog, { title: 'Ann', close: 'Close', onclose: () => undefined, children });
  screen.getByRole('button', { name: 'Close' }).focus();
  for (const id of removed) byId(id).remove();
  unmount();
  await landsOn(landing);
});
