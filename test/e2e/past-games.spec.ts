/** A guest finds a campaign's nights under Past games, and goes back to their seat. */
import { campaignSettings } from '#shared/engine/room/campaign.ts';
import { outline } from '#shared/protocols/paxos/outline.ts';
import { LivePlayer } from '../support/live-player.ts';
import { expect, test } from './fixtures.ts';
import { lookAround, PHONE } from './support/look.ts';
import { Person } from './support/person.ts';

test.use({ viewport: PHONE });

test('a night that ended while a guest was away is saved, and its replay leads back to their seat @ci', async ({
  page,
  baseURL,
}) => {
  const host = await new LivePlayer(baseURL ?? '', 'Bartholomew').open(campaignSettings(outline));
  await host.sit('P1');
  const guest = new Person(page, 'Clementine');
  await guest.join(host.code);
  const seat = () => host.room?.seats.find(({ name }) => name === guest.name);
  await host.until(() => seat() !== undefined, 'the guest to be seated');
  await host.arrange({ type: 'start' });
  await expect(page.locator('.desk')).toBeVisible();

  await page.goto('/');
  await host.do({ type: 'prepare', to: ['A1'], n: 1 });
  await host.do({ type: 'end' });
  await host.until(() => host.room?.mission?.finished === true, 'dawn');
  await host.arrange({ type: 'start' });
  const back = page.getByRole('link', { name: /^Back to room/ });
  await back.click();
  await expect(page.locator('.desk')).toBeVisible();
  await expect.poll(() => page.evaluate(countSaved)).toBe(1);
  const before = seat()?.seat;

  await page.goto('/replay');
  await expect(page.getByRole('heading', { name: 'Today, with Bartholomew' })).toBeVisible();
  await page.getByRole('link', { name: /^Replay: Night 1: Rival officers/ }).click();
  await page.waitForURL(/\/replay\/./);
  await page.reload();
  await expect(page.getByLabel('View as')).toContainText('Bartholomew');
  // The arrow leads to where the reader came from, and not to the game's room.
  await page.getByRole('link', { name: 'Back to past games' }).click();
  await expect(page).toHaveURL('/replay');
  await back.click();
  await expect(page.locator('.desk')).toBeVisible();
  expect(seat()).toMatchObject({ seat: before, bot: false });
  host.close();

  await page.goto('/replay');
  await expect(back).toBeVisible();
  await lookAround(page, 'library-campaign');
});

/** Runs in the page. Opening the database before the page has created it would leave it without its store. */
async function countSaved(): Promise<number> {
  const NAME = 'three-armies-cards';
  if (!(await indexedDB.databases()).some(({ name }) => name === NAME)) return 0;
  return new Promise((resolve) => {
    const opening = indexedDB.open(NAME);
    opening.addEventListener('success', () => {
      const counting = opening.result.transaction('cards').objectStore('cards').count();
      counting.addEventListener('success', () => resolve(counting.result));
    });
  });
}
