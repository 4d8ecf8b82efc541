/** A browser keeps its way into a class when its storage is purged, unless somebody has signed out. */
import { newToken } from '#server/system/random-ids.ts';
import { LiveInstructor } from '../support/live-class.ts';
import { expect, NO_NETWORK, test } from './fixtures.ts';
import { besideDesk, instructorAt, openInstructorLink, giveNameAndPin } from './support/class.ts';
import { purge, savedKeyring, untilSaved } from './support/purge.ts';

/** Chromium says this of a page's messages while the test holds up its start. */
const UNUSED_PRELOAD = /was preloaded using link preload but not used/;

const press = (page, name) => page.getByRole('button', { name, exact: true }).click();
const storedAt = (page, key) => page.evaluate((name) => localStorage.getItem(name), key);
const isIn = (page, name) => expect(page.getByRole('main').getByText(`You’ve joined as ${name}`).first()).toBeVisible();
const isAsked = (page) => expect(page.locator('#app').getByLabel('Your name')).toBeVisible();
const isTeaching = (page) => expect(page.getByRole('tab', { name: 'Marks' })).toBeVisible();
const needsLink = (page) => expect(page.getByRole('heading', { name: 'You need the instructor link' })).toBeVisible();

async function openClass(baseURL) {
  const instructor = new LiveInstructor(baseURL, 'Ms Wu');
  const code = await instructor.openClass();
  await instructor.rule({ type: 'assign', lesson: 'one-officer', own: false, title: null, until: null });
  instructor.close();
  return code;
}

async function join(page, code, name) {
  await page.goto(`/class/${code}`);
  await giveNameAndPin(page, name);
  await isIn(page, name);
  await untilSaved(page.context(), new URL(page.url()).origin, encodeURIComponent(name));
}

async function signOut(page) {
  await page.locator('header .opener').click();
  await press(page, 'Sign out');
  await press(page, 'Yes, sign out');
  await expect(page.getByRole('heading', { name: 'You’re in' })).toBeHidden();
}

/** Resolves to the next such request, which waits until the test lets it go on. */
const hold = (page, address) => new Promise((resolve) => void page.route(address, resolve, { times: 1 }));

test('after a purge, a student’s class and homework open without her PIN, until she signs out @ci', async ({
  page,
  context,
  baseURL,
  tolerate,
}) => {
  tolerate(UNUSED_PRELOAD);
  const code = await openClass(baseURL);
  const other = await openClass(baseURL);
  await join(page, other, 'Annabel');
  await join(page, code, 'Ann Lee');
  const before = await storedAt(page, `class/${code}`);

  let tab = await purge(context, baseURL);
  await tab.goto(`/class/${code}/assignment/1`);
  await isIn(tab, 'Ann Lee');

  tab = await purge(context, baseURL);
  const restoring = hold(tab, '**/keyring/restore');
  await tab.goto(`/class/${code}`);
  const request = await restoring;
  await expect(tab.locator('input')).toHaveCount(0);
  await request.continue();
  await isIn(tab, 'Ann Lee');
  expect(await storedAt(tab, `class/${code}`)).toBe(before);

  await signOut(tab);
  await untilSaved(context, baseURL, 'Annabel');
  tab = await purge(context, baseURL);
  await tab.goto(`/class/${code}`);
  await isAsked(tab);
  await tab.goto(`/class/${other}`);
  await isIn(tab, 'Annabel');
});

test('after a purge, an instructor has her classes, dashboard and projector, until she signs out', async ({
  page,
  context,
  baseURL,
}) => {
  const deleted = await instructorAt(page);
  await untilSaved(context, baseURL, deleted.code);
  await deleted.tab('Settings');
  await page.getByText('Delete this class').click();
  await page.getByLabel(/^Type .* to confirm$/).fill(deleted.code);
  await press(page, 'Delete permanently');
  await expect.poll(() => context.cookies()).toEqual([]);

  const { code } = await instructorAt(page);
  await untilSaved(context, baseURL, code);
  let tab = await purge(context, baseURL);
  await tab.goto(`/desk/${code}/wall`);
  await expect(tab.getByText(`${code.slice(0, 3)} ${code.slice(3)}`).first()).toBeVisible();
  await expect(tab.getByText('You need the instructor link')).toBeHidden();

  tab = await purge(context, baseURL);
  await tab.goto('/');
  await tab.locator(`#app a[href="/desk/${code}"]`).click();
  await isTeaching(tab);

  await press(tab, 'Menu');
  await press(tab, 'Sign out');
  await Promise.all([tab.waitForEvent('load'), press(tab, 'Sign out anyway')]);
  await expect.poll(() => context.cookies()).toEqual([]);
  tab = await purge(context, baseURL);
  await tab.goto(`/desk/${code}`);
  await needsLink(tab);
});

test('a colleague’s link survives a purge, and leaves the cookie once it is revoked', async ({
  page,
  browser,
  baseURL,
}) => {
  const { code } = await instructorAt(page);
  const token = newToken();
  const command = { type: 'invite', name: 'Tam', role: 'assistant', sections: null, token };
  await besideDesk(page, (owner) => owner.request('team', { command }));
  const context = await browser.newContext();
  await openInstructorLink(await context.newPage(), `/desk/${code}#${token}`);
  await untilSaved(context, baseURL, token);
  const tab = await purge(context, baseURL);
  await tab.goto(`/desk/${code}`);
  await isTeaching(tab);

  await besideDesk(page, async (owner) => {
    const revoke = { type: 'revoke', colleague: owner.desk.team[0].id };
    expect(await owner.request('team', { command: revoke })).toMatchObject({ ok: true });
  });
  await expect.poll(() => context.cookies()).toEqual([]);
});

test('signing out offline holds through a purge', async ({ page, context, baseURL, tolerate }) => {
  tolerate(NO_NETWORK);
  const code = await openClass(baseURL);
  await join(page, code, 'Ann Lee');
  await context.setOffline(true);
  await signOut(page);
  const tab = await purge(context, baseURL);
  await context.setOffline(false);
  expect(await savedKeyring(context, baseURL)).toBe('{}');
  await tab.goto(`/class/${code}`);
  await isAsked(tab);
});

test('a renewal that is answered after another tab has signed out doesn’t bring the token back', async ({
  page,
  context,
  baseURL,
  tolerate,
}) => {
  tolerate(NO_NETWORK);
  const code = await openClass(baseURL);
  await join(page, code, 'Ann Lee');
  const slow = await context.newPage();
  const renewing = hold(slow, '**/keyring/save');
  await slow.goto('/glossary');
  const renewal = await renewing;
  await signOut(page);
  await expect.poll(() => context.cookies()).toEqual([]);
  await context.route('**/keyring/save', (route) => route.abort());
  await renewal.continue();
  await expect.poll(async () => (await context.cookies()).map(({ httpOnly }) => httpOnly)).toEqual([true]);
  expect(await savedKeyring(context, baseURL)).toBe('{}');
});

test('a browser that has a token but no cookie gets one at its next visit, and waits for nothing', async ({
  page,
  context,
  baseURL,
}) => {
  const requests = [];
  context.on('request', (request) => request.url().includes('/keyring/') && requests.push(request.url()));
  const code = await openClass(baseURL);
  await page.goto(`/class/${code}`);
  await isAsked(page);
  expect([requests, await context.cookies()]).toEqual([[], []]);

  await join(page, code, 'Ann Lee');
  await context.clearCookies();
  await page.evaluate(() => localStorage.removeItem('keyring'));
  const saving = hold(page, '**/keyring/*');
  await page.goto(`/class/${code}`);
  await isIn(page, 'Ann Lee');
  await (await saving).continue();
  await untilSaved(context, baseURL, code);
});

test('if the restore is late, the page starts without it and enters the class when it comes', async ({
  page,
  context,
  baseURL,
  tolerate,
}) => {
  tolerate(UNUSED_PRELOAD);
  const code = await openClass(baseURL);
  await join(page, code, 'Ann Lee');
  const tab = await purge(context, baseURL);
  const restoring = hold(tab, '**/keyring/restore');
  await tab.goto(`/class/${code}`);
  await isAsked(tab);
  await (await restoring).continue();
  await isIn(tab, 'Ann Lee');
});
