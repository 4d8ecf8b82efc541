/**
 * Files that are requested while the line is away load by themselves. The faults are a proxy's, because Playwright's
 * routes turn the cache off. test/client/platform/browser/download.test.ts checks how soon.
 */
import { once } from 'node:events';
import { createServer, request as forward } from 'node:http';
import type { Page } from '@playwright/test';
import { LiveInstructor } from '../support/live-class.ts';
import { expect, NO_NETWORK, test as base } from './fixtures.ts';
import { givePin } from './support/class.ts';

interface Line {
  readonly origin: string;
  /** Fails from the first request that matches, and resolves once the page has noticed. A stalled request is never answered. */
  readonly failAt: (file: RegExp, how: 'cut' | 'stall') => Promise<void>;
  readonly restore: () => void;
  /** Every path that was requested. */
  readonly asked: readonly string[];
}

const test = base.extend<{ line: Line; classLink: string }>({
  // As most browsers in use do, this one remembers a module that failed.
  launchOptions: [
    ({ launchOptions }, use) => {
      const args = launchOptions.args.map((arg) =>
        arg.replace('--disable-features=', '$&ModuleMapDoNotCacheFailedFetch,'),
      );
      return use({ ...launchOptions, args });
    },
    { scope: 'worker' },
  ],
  line: async ({ baseURL, tolerate }, use) => {
    tolerate(NO_NETWORK);
    const asked: string[] = [];
    let fault = null;
    const proxy = createServer((request, response) => {
      const { url, method, headers } = request;
      asked.push(url);
      if (fault?.file.test(url)) fault.hasBegun = true;
      if (fault?.hasBegun && !url.includes('/early-')) {
        if (fault.how === 'cut') request.socket.destroy();
        // Chromium repeats a request at once if its connection was reused, so only the page's own probe proves a failure.
        if (method === 'HEAD') fault.noticed();
        return;
      }
      const onward = forward(baseURL + url, { method, headers }, (answer) =>
        answer.pipe(response.writeHead(answer.statusCode, answer.headers)),
      );
      request.pipe(onward).on('error', () => response.destroy());
      response.on('close', () => onward.destroy());
    });
    proxy.on('upgrade', (_, socket) => socket.destroy());
    await once(proxy.listen(0, '127.0.0.1'), 'listening');
    await use({
      origin: `http://127.0.0.1:${proxy.address().port}`,
      failAt: (file, how) => new Promise((noticed) => (fault = { file, how, noticed })),
      restore: () => (fault = null),
      asked,
    });
    proxy.close().closeAllConnections();
  },
  classLink: async ({ baseURL, line }, use) => {
    const instructor = new LiveInstructor(baseURL, 'instructor');
    await use(`${line.origin}/class/${await instructor.openClass()}`);
    instructor.close();
  },
});

const documentsOf = ({ asked }: Line) =>
  asked.filter((path) => !/^\/(assets|socket\.io|keyring|page\.html|icon)/.test(path));
const nameField = (page: Page) => page.locator('input#name');

for (const how of ['cut', 'stall'] as const) {
  test(`the game’s code loads while the join form is shown, and recovers from a network ${how} without a reload`, async ({
    page,
    line,
    classLink,
  }) => {
    const failed = line.failAt(/\/(game|paxos-live|InRoom|InClass)-/, how);
    await page.goto(classLink, { waitUntil: 'commit' });
    await nameField(page).fill('Mei');
    await failed;
    line.restore();
    const restored = line.asked.length;
    const scripts = () => line.asked.slice(restored).filter((path) => /StudentPages-.*\.js$/.test(path));
    await expect.poll(scripts).not.toEqual([]);
    await nameField(page).press('Enter');
    await givePin(page);
    await expect(page.locator('main').getByText('Mei').first()).toBeVisible();
    expect([documentsOf(line).length, scripts().length]).toEqual([1, 1]);
  });

  test(`a solo game starts after a network ${how} interrupts the download of its worker’s script`, async ({
    page,
    line,
  }) => {
    const failed = line.failAt(/solo-host\.worker/, how);
    await page.goto(`${line.origin}/lessons/one-officer`);
    await page.getByRole('button', { name: 'Start', exact: true }).click();
    await failed;
    line.restore();
    await expect(page.locator('.seat')).toHaveCSS('display', 'grid');
    expect(documentsOf(line)).toHaveLength(1);
  });
}

test('a language, a protocol and the socket library each load after a network failure, without a reload', async ({
  page,
  line,
}) => {
  async function throughCut(file: RegExp, act: () => Promise<unknown>, notice?: RegExp): Promise<void> {
    const failed = line.failAt(file, 'cut');
    await act();
    await failed;
    if (notice) await expect(page.getByText(notice)).toBeVisible();
    line.restore();
    if (notice) await expect(page.getByText(notice)).toBeHidden();
  }
  await page.goto(`${line.origin}/judge`, { waitUntil: 'networkidle' });
  await throughCut(/\/protocol-/, () =>
    page.locator('input[type=file]').first().setInputFiles('examples/two-phase-commit/break-t7.jsonl'),
  );
  await expect(page.getByRole('link', { name: /^Replay/ }).first()).toBeVisible();

  await throughCut(/\.zh\.json/, () => page.getByRole('button', { name: /中文/ }).click(), /^This loads/);
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');

  await page.locator('header a[href="/"]').click();
  await throughCut(/\/esm-/, async () => {
    await page.locator('button.primary[data-early]').click();
    await page.locator('#host-name').fill('Li');
    await page.keyboard.press('Enter');
  });
  await expect(page).toHaveURL(/\/room\//);
  expect(documentsOf(line)).toHaveLength(1);
});

test('a page section whose download fails shows an offline note, and appears once the network is back', async ({
  page,
  line,
}) => {
  void line.failAt(/WhoKnows/, 'cut');
  await page.goto(`${line.origin}/course/who-knows`);
  await expect(page.getByText('This loads once you’re back online.')).toBeVisible();
  line.restore();
  await expect(page.locator('main h1')).toBeAttached();
  await expect(page.locator('.waiting-note')).toBeHidden();
  expect(documentsOf(line)).toHaveLength(1);
});

for (const file of [/\/index-/, /\/join-.*\.js$/, /\/esm-/]) {
  test(`the join form still appears on a first visit if the connection drops while loading ${file}`, async ({
    page,
    line,
    classLink,
  }) => {
    void line.failAt(file, 'cut').then(line.restore);
    await page.goto(classLink, { waitUntil: 'commit' });
    await expect(nameField(page)).toBeVisible();
    await expect(page.locator('form')).toHaveCSS('display', 'grid');
  });
}
