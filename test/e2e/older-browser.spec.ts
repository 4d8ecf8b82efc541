/** The page in a browser that lacks what came after Chrome 109 and Safari 15.4, and in one that cannot start it at all. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { parseAst } from 'vite';
import { expect, NO_NETWORK, test } from './fixtures.ts';
import { instructorAt } from './support/class.ts';
import { Person } from './support/person.ts';

const SCRIPTS = path.join(import.meta.dirname, '../../dist/client/assets');

const LACKING: Readonly<Record<string, readonly string[]>> = {
  'Array.prototype': ['toSorted', 'toReversed', 'toSpliced', 'with'],
  'Set.prototype': ['union', 'intersection', 'difference', 'symmetricDifference', 'isSubsetOf', 'isSupersetOf'],
  'String.prototype': ['isWellFormed', 'toWellFormed'],
  'HTMLElement.prototype': ['popover', 'showPopover', 'hidePopover', 'togglePopover'],
  'Element.prototype': ['checkVisibility'],
  Object: ['groupBy'],
  Map: ['groupBy'],
  Array: ['fromAsync'],
  Promise: ['withResolvers', 'try'],
  URL: ['canParse', 'parse'],
  AbortSignal: ['any'],
  'Document.prototype': ['startViewTransition'],
};

/** A worker has no DOM, so each owner may be missing. */
const AGE = Object.entries(LACKING)
  .flatMap(([owner, names]) => names.map((name) => `delete globalThis.${owner.replace('.', '?.')}?.${name};`))
  .join('');

test('the oldest supported browser opens a lesson and the puzzles', async ({ page, context }) => {
  await page.addInitScript(AGE);
  let workers = 0;
  await context.route('**/*.worker-*.js', async (route) => {
    workers += 1;
    const script = readFileSync(path.join(SCRIPTS, path.basename(route.request().url())), 'utf8');
    await route.fulfill({ contentType: 'text/javascript', body: AGE + script });
  });
  await page.goto('/');
  expect(await page.evaluate(() => document.documentElement.classList.contains('no-popovers'))).toBe(true);
  await page.getByRole('button', { name: 'Play with bots' }).click();
  await page.getByRole('button', { name: 'Start the battle' }).click();
  await new Person(page, 'Player').atTable('P1');
  expect(workers).toBeGreaterThan(0);
  for (const address of ['/lessons', '/judge', '/replay', '/puzzles/majority-commit', '/puzzles/leave-after-yes']) {
    await page.goto(address);
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
    await expect(page.getByText('Loading…')).toHaveCount(0);
  }
});

test('without `inert`, as in Safari 15.4, an inert part is out of reach until it is released', async ({
  page,
  tolerate,
}) => {
  tolerate(/inline style/);
  await page.addInitScript('delete HTMLElement.prototype.inert;');
  await page.goto('/lessons');
  const main = page.getByRole('main', { includeHidden: true });
  const link = main.locator('a[href]').first();
  await link.waitFor();
  // Chromium still obeys the attribute, so this checks what the polyfill and our style do.
  await main.evaluate((element) => void (element.inert = true));
  await expect(main).toHaveAttribute('aria-hidden', 'true');
  await expect(link).toHaveAttribute('tabindex', '-1');
  await expect(link).toHaveCSS('pointer-events', 'none');
  await main.evaluate((element) => void (element.inert = false));
  await expect(link).not.toHaveAttribute('tabindex');
});

test('without container units, as in Safari 15, the QR code and the code keep their size', async ({
  page,
  context,
}) => {
  await context.route('**/assets/*.css', async (route) => {
    const sheet = readFileSync(path.join(SCRIPTS, path.basename(route.request().url())), 'utf8');
    await route.fulfill({ contentType: 'text/css', body: sheet.replaceAll(/(?<=\d)cq[iwhb]/g, 'unknown') });
  });
  const { code } = await instructorAt(page);
  for (const [address, width] of [
    [`/desk/${code}`, 1024],
    [`/desk/${code}`, 360],
    [`/desk/${code}/wall`, 1024],
  ]) {
    await page.setViewportSize({ width, height: 768 });
    await page.goto(address);
    expect((await page.getByRole('img', { name: /QR code/ }).boundingBox()).width).toBeGreaterThanOrEqual(100);
    expect(
      (
        await page
          .getByRole('main')
          .getByRole('heading')
          .filter({ hasText: code.slice(0, 3) })
          .last()
          .boundingBox()
      ).height,
    ).toBeGreaterThan(30);
  }
});

test('a browser that is too old gets a notice at once, and the app doesn’t start', async ({ page }) => {
  await page.addInitScript('delete Array.prototype.findLast;');
  await page.goto('/lessons/one-general');
  expect(await page.getByText('This browser is too old').isVisible()).toBe(true);
  await expect(page.getByText('你的浏览器版本太旧')).toBeVisible();
  await expect(page.getByText('The page hasn’t loaded yet.')).toBeHidden();
  await page.waitForLoadState('networkidle');
  await expect(page.locator('#app')).toBeEmpty();
});

test('no script has a regex lookbehind, which Safari before 16.4 can’t parse @ci', () => {
  const names = readdirSync(SCRIPTS).filter((name) => name.endsWith('.js'));
  expect(names.length).toBeGreaterThan(0);
  const LOOKBEHIND = /\(\?<[=!]/;
  function isLost(name: string): boolean {
    const text = readFileSync(path.join(SCRIPTS, name), 'utf8');
    // The Markdown reader tries this expression first, and keeps its lookbehinds in strings until that has worked.
    if (!text.includes('(?<=1)(?<!1)')) return LOOKBEHIND.test(text);
    const literals = JSON.stringify(parseAst(text)).match(/"pattern":"(?:[^"\\]|\\.)*"/g) ?? [];
    expect(literals.length).toBeGreaterThan(0);
    return literals.some((literal) => LOOKBEHIND.test(literal));
  }
  expect(names.filter(isLost)).toEqual([]);
});

test('where the page cannot start it says so, in both languages, without any script', async ({ page, tolerate }) => {
  tolerate(NO_NETWORK);
  await page.route('**/*.js', (route) => route.abort());
  await page.goto('/');
  // The first page is seen before any script has run.
  await expect(page.locator('h1:visible')).toHaveCount(1);
  // The notice is delayed by an animation.
  await page.locator('#not-started').evaluate((notice) => {
    for (const delay of notice.getAnimations()) delay.currentTime = 30_000;
  });
  expect(await page.getByText('Your browser may be out of date.').isVisible()).toBe(true);
  await expect(page.getByText('你的浏览器可能太旧')).toBeVisible();
});
