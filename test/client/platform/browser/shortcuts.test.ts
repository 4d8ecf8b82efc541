import { afterEach, expect, test } from 'vitest';
import { focusContent } from '#client/platform/browser/keep-focus.ts';
import { shortcuts } from '#client/platform/browser/shortcuts.ts';

let stop;
afterEach(() => {
  stop();
  document.body.replaceChildren();
});

const byId = (id) => document.getElementById(id);

/** A page with a part that has shortcuts. Returns a function that presses a key, and says whether the part got it. */
function openPage(focused?: string) {
  document.body.innerHTML = `
    <header><button id="theme">Theme</button></header>
    <main id="content" tabindex="-1"><div id="part"><button id="move">Promise</button></div></main>`;
  if (focused !== undefined) byId(focused).focus();
  stop = shortcuts((event) => event.preventDefault())(byId('part'));
  return (key: string) =>
    !document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
}

test.each([undefined, 'content'])(
  'a part takes the focus from the start of the page (%s), so its keys work at once',
  (id) => {
    const press = openPage(id);
    expect(document.activeElement).toBe(byId('part'));
    expect(press('1')).toBe(true);
  },
);

test('a part that appears leaves the focus on a control', () => {
  openPage('theme');
  expect(document.activeElement).toBe(byId('theme'));
});

test.each(['1', 'k', '?', ' '])('the character “%s” acts only while the focus is in the part', (key) => {
  const press = openPage('theme');
  expect(press(key)).toBe(false);
  byId('move').focus();
  expect(press(key)).toBe(true);
  byId('move').blur();
  expect(press(key)).toBe(false);
});

test('a key that types nothing acts from anywhere', () => {
  expect(openPage('theme')('PageDown')).toBe(true);
});

test('the keys go on working after the focused control has been removed', () => {
  const press = openPage();
  byId('move').focus();
  byId('move').remove();
  expect(press('2')).toBe(true);
  expect(document.activeElement).toBe(byId('part'));
});

test('skipping to the content leads into the part, unless it is hidden', () => {
  openPage('theme');
  focusContent();
  expect(document.activeElement).toBe(byId('part'));
  byId('part').hidden = true;
  focusContent();
  expect(document.activeElement).toBe(byId('content'));
});
