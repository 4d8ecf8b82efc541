/** The page while the browser translates it: each text is taken out, and a <font> with other words is put there. */
import type { Page } from '@playwright/test';
import { expect, test } from './fixtures.ts';
import { skipDawn } from './support/dawn.ts';
import { ask } from './support/officer.ts';
import { Person } from './support/person.ts';

/** As Chrome does it, whatever comes later included. The words stay the same, so that a test can find them. */
async function translate(page: Page): Promise<void> {
  await page.evaluate(() => {
    const LEFT = 'script, style, textarea, option, title, svg, font, [translate=no]';
    const replace = (text: Node): void => {
      if (text.nodeValue?.trim() === '' || text.parentElement?.closest(LEFT) !== null) return;
      const outer = document.createElement('font');
      outer.append(document.createElement('font'));
      outer.firstElementChild?.append(text.nodeValue ?? '');
      text.parentElement.replaceChild(outer, text);
    };
    const all = (root: Node): void => {
      const texts: Node[] = [];
      const walk = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
      for (let at: Node | null = root.nodeType === 3 ? root : walk.nextNode(); at; at = walk.nextNode()) texts.push(at);
      texts.forEach(replace);
    };
    all(document.body);
    new MutationObserver((records) => {
      for (const { type, target, addedNodes } of records) {
        if (type === 'characterData') all(target);
        else for (const node of addedNodes) if (node.isConnected) all(node);
      }
    }).observe(document.body, { childList: true, subtree: true, characterData: true });
  });
}

test('a page that the browser has translated still updates all its text when the language changes', async ({
  page,
}) => {
  const words = () => page.locator('body').innerText();
  const change = () => page.locator('header button[lang]').click();
  await page.goto('/');
  // The last part of the page to render.
  await expect(page.getByRole('link', { name: 'Past games' })).toBeVisible();
  const before = await words();
  await change();
  await expect.poll(words).not.toBe(before);
  const after = await words();
  await change();
  await expect.poll(words).toBe(before);
  await translate(page);
  expect(await page.locator('font').count()).toBeGreaterThan(10);
  await change();
  await expect.poll(words).toBe(after);
  await change();
  await expect.poll(words).toBe(before);
});

test('an officer can play a battle on a page that the browser has translated', async ({ page }) => {
  await page.goto('/');
  await translate(page);
  await page.getByLabel('Your name').fill('Li');
  await page.getByRole('button', { name: 'Create room' }).click();
  await page.getByText('Settings', { exact: true }).click();
  await page.getByRole('group', { name: 'Messenger travel time' }).getByText('Instant', { exact: true }).click();
  await page.getByRole('button', { name: 'Start the battle' }).click();
  const officer = new Person(page, 'Li');
  await ask(officer, 1);
  await expect(officer.cells(1, 'promised').first()).toContainText('reports nothing');
  await page.getByRole('button', { name: 'Menu' }).click();
  await page.getByRole('button', { name: 'Pause' }).click();
  await expect(page.getByRole('button', { name: 'Pause' })).toBeHidden();
  await page.getByRole('button', { name: 'End now' }).click();
  await page.getByRole('button', { name: 'Yes, end it now' }).click();
  await skipDawn(page);
});
