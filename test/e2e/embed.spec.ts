/** A game's permanent link, and the same game framed in course notes on another origin. */
import { mkdirSync, writeFileSync } from 'node:fs';
import type { Page, TestInfo } from '@playwright/test';
import { expect, NO_NETWORK, test } from './fixtures.ts';
import { violations } from './support/axe.ts';
import { serveFolder, serveSite, untilCached, type StaticHost } from './support/site.ts';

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
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const link = await page.getByRole('textbox', { name: 'Link' }).inputValue();
  for (const text of ['Other ways to share', 'Embed']) await page.getByText(text, { exact: true }).click();
  return { link, code: await page.getByRole('textbox', { name: 'HTML code' }).inputValue() };
}

function serveNotes(info: TestInfo, html: string): Promise<StaticHost> {
  mkdirSync(info.outputPath('notes'), { recursive: true });
  writeFileSync(
    info.outputPath('notes/index.html'),
    `<!doctype html><link rel="icon" href="data:,"><h1>Week 5</h1>${html}`,
  );
  return serveFolder(info.outputPath('notes'));
}

const CAPTION = '.caption .words';

for (const host of ['a server', 'a static site']) {
  test(`course notes embed a replay from ${host} in an iframe, without storage or sockets @ci`, async ({
    page,
    browser,
  }, info) => {
    const site = host === 'a server' ? null : await serveSite(info.outputPath('site'));
    if (site) await page.goto(site.home).then(() => untilCached(page));
    await page.goto(`${site?.home ?? '/'}replay/story-crossing?at=20`);
    await page.getByRole('button', { name: 'Another move…' }).click();
    await page.getByRole('button', { name: /^Lose/ }).first().click();
    await expect(page).toHaveURL(/line=1/);
    const caption = await page.locator(CAPTION).innerText();
    const { link, code } = await share(page);

    const notes = await serveNotes(info, code);
    const reader = await (await browser.newContext()).newPage();
    await reader.addInitScript(forbidStorageInFrames);
    await reader.goto(notes.home);
    const frame = reader.frameLocator('iframe[title]');
    await expect(frame.locator(CAPTION)).toHaveText(caption);

    await frame.getByRole('slider').press('ArrowLeft');
    await expect(frame.locator(CAPTION)).not.toHaveText(caption);
    const [board] = await Promise.all([reader.waitForEvent('popup'), frame.getByRole('link').click()]);
    await expect(board.locator(CAPTION)).toHaveText(await frame.locator(CAPTION).innerText());

    for (const one of [frame, board]) await expect(one.getByRole('heading', { name: /^What if/ })).toBeVisible();

    await board.evaluate(() => (location.hash = location.hash.slice(0, 99)));
    await expect(board.getByRole('alert')).toContainText('This link is damaged or incomplete');
    await board.goto(link);
    await expect(board.locator(CAPTION)).toHaveText(caption);
    await board.locator('.skip').press('Enter');
    expect(board.url()).toBe(decodeURI(link));

    await board.goto(
      `${link.replace('/board', '/embed').replace('?', '?language=zh&').replace('~', '%7E')}&theme=dark`,
    );
    await expect(board.getByRole('link')).toHaveText('打开完整推演盘');
    await expect(board.locator('html')).toHaveAttribute('data-theme', 'dark');
    expect(await violations(board)).toEqual([]);
    for (const one of [site, notes]) one?.server.close();
  });
}

const SANDBOXES = ['allow-scripts', 'allow-scripts allow-popups', 'allow-scripts allow-popups allow-same-origin'];

for (const host of ['a server', 'a static site that allows any origin']) {
  test(`an embed from ${host} works in a sandboxed iframe, and opens the full replay in a tab or says why it can’t`, async ({
    page,
    tolerate,
  }, info) => {
    tolerate(/Blocked opening .* in a new window/, /can escape its sandboxing/, /could not be origin-keyed/);
    const site = host === 'a server' ? null : await serveSite(info.outputPath('site'));
    site?.server.prependListener('request', (_, response) => response.setHeader('Access-Control-Allow-Origin', '*'));
    if (site) await page.goto(site.home).then(() => untilCached(page));
    await page.goto(`${site?.home ?? '/'}replay/story-crossing?at=20`);
    const caption = await page.locator(CAPTION).innerText();
    const { code } = await share(page);
    const notes = await serveNotes(
      info,
      SANDBOXES.map((flags) => code.replace('<iframe', `<iframe sandbox="${flags}"`)).join(''),
    );
    await page.goto(notes.home);

    for (const flags of SANDBOXES) {
      const frame = page.frameLocator(`[sandbox="${flags}"]`);
      await expect(frame.locator(CAPTION)).toHaveText(caption);
      if (!flags.includes('popups')) {
        await frame.getByRole('link').click();
        await expect(frame.getByRole('alert')).toContainText('can’t open tabs');
        continue;
      }
      const [board] = await Promise.all([page.waitForEvent('popup'), frame.getByRole('link').click()]);
      await expect(board.locator(CAPTION)).toHaveText(caption);
      await board.getByRole('button', { name: 'Another move…' }).click();
      await board.getByRole('button', { name: /^Lose/ }).first().click();
      await expect(board).toHaveURL(/line=1/);
      await expect(board.getByRole('alert')).toHaveText(flags.includes('origin') ? [] : [/sandbox/]);
      await board.close();
    }
    for (const one of [site, notes]) one?.server.close();
  });
}

test('a sandboxed embed from a static site that allows no other origin names the cause', async ({
  page,
  tolerate,
}, info) => {
  tolerate(/blocked by CORS policy/, NO_NETWORK, /Blocked script execution/);
  const site = await serveSite(info.outputPath('site'));
  const frames = ['allow-scripts', ''].map((flags) => `<iframe sandbox="${flags}" src="${site.home}embed/"></iframe>`);
  const notes = await serveNotes(info, frames.join(''));
  await page.goto(notes.home);
  const text = (nth: number) => page.frameLocator(`iframe >> nth=${nth}`).locator('body');
  await expect(text(0)).toHaveText(/^Three Armies can’t load in this frame.*allow-same-origin。$/s, {
    useInnerText: true,
  });
  await expect(text(1)).toHaveText(/^Three Armies needs JavaScript.*allow-scripts/, { useInnerText: true });
  for (const one of [site, notes]) one.server.close();
});

test('a static site works in a frame and saves there, but offers to delete nothing', async ({
  page,
  baseURL,
  tolerate,
}, info) => {
  tolerate(/frame-ancestors 'none'/);
  const site = await serveSite(info.outputPath('site'));
  const notes = await serveNotes(
    info,
    `<iframe name="site" width="1200" height="700" src="${site.home}"></iframe><iframe name="server" src="${baseURL}"></iframe>`,
  );
  await page.goto(notes.home);
  const frame = page.frame('site');
  await frame.getByRole('link', { name: 'Past games' }).click();
  await frame.locator('input[type=file]').first().setInputFiles('examples/duel.jsonl');
  await expect(frame.locator('li.game')).toContainText('duel.jsonl');
  await expect(page.frameLocator('[name=server]').locator('#app')).toHaveCount(0);
  await frame.goto(`${site.home}lessons/edit/`);
  await frame.getByRole('button', { name: 'Start from scratch' }).click();
  await frame.waitForURL(/edit\/\w/);

  const tab = await page.context().newPage();
  for (const address of ['replay/', 'lessons/', 'lessons/edit/']) {
    for (const one of [tab, frame]) await one.goto(site.home + address);
    await expect(tab.getByRole('button', { name: /^Delete/ }).first()).toBeVisible();
    await expect(frame.getByRole('heading')).toHaveCount(await tab.getByRole('heading').count());
    await expect(frame.getByRole('button', { name: /^Delete/ })).toHaveCount(0);
  }
  for (const one of [site, notes]) one.server.close();
});
