/** A game's permanent link, and the same game framed in course notes on another origin. */
import { mkdirSync, writeFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { expect, test } from './fixtures.ts';
import { violations } from './table/axe.ts';
import { serveFolder, serveSite, untilCached } from './table/site.ts';

test.use({ locale: 'en-US', viewport: { width: 1280, height: 800 } });

/** Any use of these is an error on the console, which fails the test. */
function forbidStorageInFrames(): void {
  if (window.top === window) return;
  const forbid = (owner: object, ...names: string[]): void => {
    for (const name of names) Object.defineProperty(owner, name, { get: () => console.error(`used ${name}`) });
  };
  forbid(window, 'localStorage', 'sessionStorage', 'indexedDB', 'caches', 'WebSocket', 'XMLHttpRequest', 'Worker');
  forbid(navigator, 'serviceWorker', 'storage');
  forbid(document, 'cookie');
}

async function share(page: Page): Promise<{ link: string; code: string }> {
  for (const name of ['Share and more', 'Share']) await page.getByRole('button', { name, exact: true }).click();
  const link = await page.getByRole('textbox', { name: 'Link' }).inputValue();
  await page.getByText('Embed', { exact: true }).click();
  return { link, code: await page.getByRole('textbox', { name: 'HTML code' }).inputValue() };
}

const CAPTION = '.caption .words';

for (const host of ['a server', 'a static site']) {
  test(`course notes frame the crossing scene from ${host}, without storage or sockets @ci`, async ({
    page,
    browser,
  }, info) => {
    const site = host === 'a server' ? null : await serveSite(info.outputPath('site'));
    if (site) await page.goto(site.home).then(() => untilCached(page));
    await page.goto(`${site?.home ?? '/'}replay/story-crossing?at=20`);
    await page.getByRole('button', { name: 'What if?' }).click();
    await page.getByRole('button', { name: /^Lose/ }).first().click();
    await expect(page).toHaveURL(/line=1/);
    const caption = await page.locator(CAPTION).innerText();
    const { link, code } = await share(page);

    mkdirSync(info.outputPath('notes'), { recursive: true });
    const other = site ? `<iframe id="other" src="${site.home}"></iframe>` : '';
    writeFileSync(info.outputPath('notes/index.html'), `<!doctype html><h1>Week 5</h1>${code}${other}`);
    const notes = await serveFolder(info.outputPath('notes'));
    const reader = await (await browser.newContext()).newPage();
    await reader.addInitScript(forbidStorageInFrames);
    await reader.goto(notes.home);
    const frame = reader.frameLocator('iframe[title]');
    await expect(frame.locator(CAPTION)).toHaveText(caption);
    if (site) await expect(reader.frameLocator('#other').getByRole('alert')).toContainText('can’t be shown inside');

    await frame.getByRole('slider').press('ArrowLeft');
    await expect(frame.locator(CAPTION)).not.toHaveText(caption);
    const [board] = await Promise.all([reader.waitForEvent('popup'), frame.getByRole('link').click()]);
    await expect(board.locator(CAPTION)).toHaveText(await frame.locator(CAPTION).innerText());

    for (const one of [frame, board]) await expect(one.getByRole('heading', { name: /^Side line/ })).toBeVisible();

    await board.evaluate(() => (location.hash = location.hash.slice(0, 99)));
    await expect(board.getByRole('alert')).toContainText('This link is damaged or incomplete');
    await board.goto(link);
    await expect(board.locator(CAPTION)).toHaveText(caption);
    await board.locator('.skip').press('Enter');
    expect(board.url()).toBe(link);

    await board.goto(link.replace('/board', '/embed').replace('?', '?language=zh&theme=dark&'));
    await expect(board.getByRole('link')).toHaveText('打开完整推演盘');
    await expect(board.locator('html')).toHaveAttribute('data-theme', 'dark');
    expect(await violations(board)).toEqual([]);
    for (const one of [site, notes]) one?.server.close();
  });
}
