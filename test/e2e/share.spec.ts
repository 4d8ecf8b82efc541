/** Links to replays: made by whoever played or watched, opened by a stranger who has nothing else. */
import type { Browser, Locator, Page } from '@playwright/test';
import { expect, test } from './fixtures.ts';
import { skipDawn } from './support/dawn.ts';
import { lookAround, NARROW } from './support/look.ts';
import { Person } from './support/person.ts';
import { expiringLink } from './support/replay.ts';

/** A host who watches, a general, bots on all other seats, and a game that is over. */
async function played(browser: Browser, host: Person): Promise<Person> {
  const code = await host.open();
  const general = await Person.arrive(browser, 'Bartholomew', {});
  await general.join(code);
  await general.sit('A1');
  await host.button('Start the battle').click();
  await general.atTable('A1');
  await expect(general.stamp('Refuse')).toBeVisible();
  await host.button('End now').click();
  await host.button('Yes, end it now').click();
  for (const { page } of [host, general]) await skipDawn(page);
  return general;
}

const shareButton = (page: Page): Locator => page.locator('button', { has: page.locator('[href="#i-share"]') });

const openMenu = (page: Page) => page.getByRole('button', { name: /^(More|更多)$/ }).click();

/** Somebody who was never here. Everything that goes over the line on the way is kept. */
async function stranger(browser: Browser, address: string): Promise<{ page: Page; urls: string[]; answers: string[] }> {
  const page = await (await browser.newContext({ locale: 'en-US' })).newPage();
  const urls: string[] = [];
  const answers: Promise<string>[] = [];
  page.on('request', (request) => urls.push(request.url(), request.headers()['referer'] ?? ''));
  page.on('response', (response) => {
    if (new URL(response.url()).pathname === '/shared') answers.push(response.text());
  });
  await page.goto(address);
  await openMenu(page);
  await expect(page.getByText(/^Shared until/)).toBeVisible();
  expect(answers).not.toEqual([]);
  return { page, urls, answers: await Promise.all(answers) };
}

test('a host shares the whole game and a player their own view, and a stranger sees only that, unnamed @ci', async ({
  browser,
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const host = new Person(page, 'Clementine');
  const general = await played(browser, host);

  await test.step('everything', async () => {
    await host.button('Replay the game').click();
    const link = await expiringLink(page);
    await host.button('Copy link').click();
    await expect(page.getByText('Link copied.')).toBeVisible();
    expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(link);
    const { page: theirs, urls, answers } = await stranger(browser, link);
    await expect(theirs.getByRole('combobox', { name: 'View as' })).toBeVisible();
    await expect(theirs.getByRole('button', { name: 'Diagram' }).first()).toBeVisible();
    await theirs.keyboard.press('End');
    await theirs.reload();
    await openMenu(theirs);
    await expect(theirs.getByRole('combobox', { name: 'View as' })).toBeVisible();
    const secret = new URL(link).hash.slice(1);
    expect(urls.length).toBeGreaterThan(3);
    for (const url of urls) expect(url).not.toContain(secret);
    for (const name of ['Clementine', 'Bartholomew']) {
      expect(answers.join()).not.toContain(name);
      await expect(theirs.getByText(name)).toHaveCount(0);
    }
  });

  await test.step('the own view', async () => {
    const { page: own } = general;
    await general.button('Replay the game').click();
    await own.waitForURL(/replay=/);
    await own.goto(`/replay/${new URL(own.url()).searchParams.get('replay')}?as=A1`);
    await expect(own.getByText('As Bartholomew saw it')).toBeVisible();
    const { page: theirs, answers } = await stranger(browser, await expiringLink(own, 'What general 1 saw'));
    await expect(theirs.getByText('As general 1 saw it')).toBeVisible();
    await expect(theirs.getByRole('combobox', { name: 'View as' })).toHaveCount(0);
    await expect(theirs.getByRole('button', { name: 'Diagram' })).toHaveCount(0);
    const told = JSON.parse(answers[0] ?? '{}') as { text?: string; log: { seat: string; events: { type: string }[] } };
    expect(told.text).toBeUndefined();
    expect(told.log.seat).toBe('A1');
    const types = new Set(told.log.events.map(({ type }) => type));
    for (const hidden of ['departed', 'captured', 'diverted', 'seated']) expect(types.has(hidden)).toBe(false);
    for (const secret of ['seed', 'Bartholomew']) expect(answers[0]).not.toContain(secret);
  });

  await test.step('an own log without its record fetches the whole game from the room', async () => {
    const { page: own } = general;
    const { pathname } = new URL(own.url());
    await own.evaluate(
      (id) =>
        new Promise((resolve) => {
          const opening = indexedDB.open('three-armies-cards');
          opening.addEventListener('success', () => {
            const change = opening.result.transaction('cards', 'readwrite');
            change.objectStore('cards').delete(id);
            change.addEventListener('complete', resolve);
          });
        }),
      pathname.slice('/replay/'.length),
    );
    await own.goto(`${pathname}.A1`);
    await expect(own.getByLabel('View as')).toHaveValue('all');
    expect(new URL(own.url()).pathname).toBe(pathname);
  });
});

const REFUSED_LINK = /status of (403|410).*\/shared$/;

test('a link that is damaged or has expired says so, and what to do @ci', async ({ browser, tolerate }) => {
  tolerate(REFUSED_LINK);
  const page = await (await browser.newContext({ locale: 'en-US' })).newPage();
  await page.goto('/replay/shared#eyJz.cut');
  await expect(page.getByRole('alert')).toContainText('This link is broken');
  await expect(page.getByRole('alert')).toContainText('Copy all of it');
  // Another one, in the same tab; the server's clock is not ours to move.
  await page.route('**/shared', (route) =>
    route.request().method() === 'POST'
      ? route.fulfill({ status: 410, json: { ok: false, code: 'link-expired', params: {} } })
      : route.continue(),
  );
  await page.evaluate(() => {
    location.hash = '#another';
  });
  await expect(page.getByRole('alert')).toContainText('This link has expired. Ask the sender for a new one.');
  await page.getByRole('link', { name: 'Go to past games' }).click();
  await expect(page.getByRole('heading', { level: 1, name: 'Past games' })).toBeVisible();
});

test('the share dialog and the shared pages have no overflow or axe violations', async ({
  browser,
  page,
  context,
  tolerate,
}) => {
  tolerate(REFUSED_LINK);
  const host = new Person(page, 'Clementine');
  await played(browser, host);
  await host.button('Replay the game').click();
  await expect(shareButton(page)).toBeAttached();
  const storageState = await context.storageState({ indexedDB: true });
  const seen = await (await browser.newContext({ ...NARROW, storageState })).newPage();
  await seen.goto('/replay');
  await seen.getByRole('listitem').getByRole('link').first().click();
  await shareButton(seen).click();
  await expect(seen.locator('dialog input[readonly]')).toBeVisible();
  await lookAround(seen, 'share-dialog');
  await seen.locator('dialog summary').click();
  const link = await seen.locator('dialog input[readonly]').inputValue();
  await lookAround(seen, 'share-link');
  await seen.goto(link);
  await expect(seen.getByRole('slider').first()).toBeVisible();
  await lookAround(seen, 'shared-everything');
  await seen.goto(`/replay/shared#${'x'.repeat(40)}`);
  await expect(seen.getByRole('alert')).toBeVisible();
  await lookAround(seen, 'shared-damaged');
});
