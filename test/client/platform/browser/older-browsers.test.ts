/** The polyfills, and the checks that keep them complete. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';

const read = (file: string): string => readFileSync(path.join(import.meta.dirname, '../../../..', file), 'utf8');

test('the copying array methods of ES2023 are supplied', async () => {
  for (const name of ['toSorted', 'toReversed', 'toSpliced', 'with']) Reflect.deleteProperty(Array.prototype, name);
  await import('#client/platform/browser/older-browsers.ts');
  const list = [3, 1, 2];
  expect(list.toSorted((a, b) => a - b)).toEqual([1, 2, 3]);
  expect(list.toReversed()).toEqual([2, 1, 3]);
  expect([list.toSpliced(1), list.toSpliced(1, 1, 7, 8)]).toEqual([[3], [3, 7, 8, 2]]);
  expect([list.with(0, 9), list.with(-1, 9)]).toEqual([
    [9, 1, 2],
    [3, 1, 9],
  ]);
  for (const index of [3, -4]) expect(() => list.with(index, 9)).toThrow(RangeError);
  expect([list, Object.keys([])]).toEqual([[3, 1, 2], []]);
});

test('the compiler allows no library newer than ES2023 in code that a browser runs', () => {
  for (const folder of ['client', 'shared'])
    expect(read(`${folder}/tsconfig.json`).match(/"ES[\w.]+"/gi)).toEqual(['"ES2023"']);
});

test('the page and every worker import the polyfills first', () => {
  const files = readdirSync(path.join(import.meta.dirname, '../../../../client'), {
    recursive: true,
    encoding: 'utf8',
  });
  const workers = files.filter((file) => file.endsWith('.worker.ts'));
  expect(workers.length).toBeGreaterThan(0);
  for (const file of ['main.ts', ...workers]) {
    expect(/^import .*/m.exec(read(`client/${file}`))?.[0], file).toContain('/older-browsers.ts');
  }
});

test('the build targets, the unsupported-browser notice and the docs name the same oldest browsers', () => {
  const targets = [...(/target: \[.*/.exec(read('vite.config.ts'))?.[0] ?? '').matchAll(/'([a-z]+)([\d.]+)'/g)];
  expect(targets).toHaveLength(4);
  for (const file of ['client/index.html', 'docs/hosting/deployment.md']) {
    for (const [, name, version] of targets) expect(read(file).toLowerCase(), file).toContain(`${name} ${version}`);
  }
});

test('the popover polyfill opens on its button, and closes on the button, an outside click or Escape', async () => {
  const { polyfillPopovers: openPopovers } = await import('#client/platform/browser/older-browsers.ts');
  const page = document.implementation.createHTMLDocument();
  page.body.innerHTML = '<button popovertarget="sheet">Menu</button><div popover id="sheet"><i></i></div><p></p>';
  openPopovers(page);
  const press = (selector: string) =>
    page.querySelector(selector)?.dispatchEvent(new Event('click', { bubbles: true }));
  const isOpen = () => page.getElementById('sheet')?.classList.contains('open');
  const close = {
    'its button': () => press('button'),
    elsewhere: () => press('p'),
    Escape: () => page.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape' })),
  };
  for (const [by, act] of Object.entries(close)) {
    press('button');
    press('i');
    expect(isOpen()).toBe(true);
    act();
    expect(isOpen(), by).toBe(false);
  }
});
