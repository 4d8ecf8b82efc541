/** Teachers sign out of a shared computer, and get back in. */
import { newToken } from '#server/system/random-ids.ts';
import { expect, NO_NETWORK, test } from './fixtures.ts';
import { besideDesk, instructorAt, openInstructorLink } from './support/class.ts';
import { lookAround, LOOKS } from './support/look.ts';

const PASSPHRASE = 'three blue armies';

const button = (within, name) => within.getByRole('button', { name, exact: true });
const tokenIn = (page, code) => page.evaluate((key) => localStorage.getItem(key), `desk/${code}`);
const storageOf = (page) => page.evaluate(() => JSON.stringify([{ ...localStorage }, { ...sessionStorage }]));
const needsLink = (page) => expect(page.getByRole('heading', { name: 'You need the instructor link' })).toBeVisible();

async function askToSignOut(page) {
  await button(page, 'Menu').click();
  await button(page, 'Sign out').click();
  return page.getByRole('dialog', { name: 'Sign out' });
}

async function confirm(page, dialog) {
  await expect(button(dialog, 'Sign out')).toBeEnabled();
  await Promise.all([page.waitForEvent('load'), button(dialog, 'Sign out').press('Enter')]);
}

test('an owner is offered a way back into each class, and is then signed out of every tab', async ({
  page,
  context,
}) => {
  const first = await instructorAt(page);
  const { code } = await instructorAt(page);
  const tokens = [await tokenIn(page, first.code), await tokenIn(page, code)];
  const wall = await context.newPage();
  await wall.goto(`/desk/${code}/wall`);
  const other = await context.newPage();
  await other.goto(`/desk/${first.code}?tab=marks`);
  await expect(other.getByRole('tab', { name: 'Marks' })).toBeVisible();

  const dialog = await askToSignOut(page);
  const [current, earlier] = [code, first.code].map((one) =>
    dialog.getByRole('listitem').filter({ hasText: `${one.slice(0, 3)} ${one.slice(3)}` }),
  );
  await expect(button(dialog, 'Sign out anyway')).toBeVisible();
  await Promise.all([page.waitForEvent('download'), button(earlier, 'Download link').click()]);
  await lookAround(page, 'desk-sign-out', LOOKS.toReversed());
  await current.getByLabel('New passphrase').fill(PASSPHRASE);
  await page.keyboard.press('Enter');
  await expect(current).toContainText('enter this code and the class’s passphrase');
  await confirm(page, dialog);

  for (const tab of [wall, other]) await needsLink(tab);
  for (const token of tokens) expect(await storageOf(page)).not.toContain(token);
  await page.goBack();
  await needsLink(page);

  await test.step('the passphrase lets a browser back in, and signing out ends that token on the server', async () => {
    await page.getByLabel('Class passphrase').fill(PASSPHRASE);
    await button(page, 'Recover class').click();
    await expect(page.getByRole('tab', { name: 'Marks' })).toBeVisible();
    const token = await tokenIn(page, code);
    await confirm(page, await askToSignOut(page));
    await page.goto(`/desk/${code}#${token}`);
    await button(page, 'Continue as the instructor').click();
    await expect(page.getByText('This instructor link doesn’t work')).toBeVisible();
  });

  await openInstructorLink(page, `/desk/${first.code}#${tokens[0]}`);
  await expect(page.getByRole('tab', { name: 'Marks' })).toBeVisible();
});

test('an assistant signs out, and their link works again afterwards', async ({ page, browser }) => {
  const { code } = await instructorAt(page);
  const token = newToken();
  const command = { type: 'invite', name: 'Tam', role: 'assistant', sections: null, token };
  await besideDesk(page, (owner) => owner.request('team', { command }));
  const lectern = await (await browser.newContext()).newPage();
  await openInstructorLink(lectern, `/desk/${code}#${token}`);
  const dialog = await askToSignOut(lectern);
  await expect(dialog).toContainText('open the link that the class’s owner sent you');
  await confirm(lectern, dialog);
  await lectern.goBack();
  await needsLink(lectern);
  await openInstructorLink(lectern, `/desk/${code}#${token}`);
  await expect(lectern.getByRole('tab', { name: 'Marks' })).toBeVisible();
});

test('without a network, an owner is offered their link and can still sign out', async ({
  page,
  context,
  tolerate,
}) => {
  tolerate(NO_NETWORK);
  const { code } = await instructorAt(page);
  await expect(page.getByRole('tab', { name: 'Marks' })).toBeVisible();
  await context.setOffline(true);
  const dialog = await askToSignOut(page);
  await expect(button(dialog, 'Download link')).toBeVisible();
  await button(dialog, 'Sign out anyway').click();
  await expect(page.getByRole('tab', { name: 'Marks' })).toBeHidden();
  await context.setOffline(false);
  await page.goto(`/desk/${code}`);
  await needsLink(page);
});
