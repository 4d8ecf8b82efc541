/** A march from a friend's link to its finale, on the host's phone. Bots make the moves. */
import { LivePlayer } from '../support/live-player.ts';
import { expect, test } from './fixtures.ts';
import { check } from './support/look.ts';
import { IPHONE } from './support/table.ts';

test.use({ viewport: IPHONE.viewport });

test('a march opened from a link with a route code is played to its end, sets a best score, and can be raced again', async ({
  page,
  baseURL,
}) => {
  const button = (name) => page.getByRole('button', { name });
  await page.goto('/?road=FARTOOLONGACODE');
  await expect(page.getByRole('alert')).toContainText('road code isn’t valid');
  await page.goto('/?road=fox');
  await expect(page.getByText('race road FOX')).toBeVisible();
  await button('Create room').click();
  await page.getByLabel('What should your friends call you?').fill('Ada');
  await check(page, 'road-link');
  await button('Create room').click();
  await expect(page.getByText('The next march takes road FOX.')).toBeVisible();
  await expect(button(/red army/i)).toHaveCount(0);

  // The host's second device hurries the nights along.
  const host = new LivePlayer(baseURL, 'Ada');
  host.code = page.url().split('/').at(-1);
  host.token = await page.evaluate((code) => sessionStorage.getItem(`room/${code}`), host.code);
  await host.connected();
  await host.enter(true);
  await host.arrange({ type: 'speed', speed: 8 });
  async function night(number, isPlayed) {
    await host.arrange({ type: 'start' });
    await host.enter(true);
    if (isPlayed) {
      await host.arrange({ type: 'bot', seat: host.room.you.seat, on: true });
      await host.do({ type: 'dawn', within: 100_000 });
    } else await host.do({ type: 'end' });
    await host.until(() => host.room.campaign.nights[number - 1]?.progress !== undefined, 'dawn');
    return host.room.campaign.nights.at(-1).progress;
  }

  expect(await night(1, false)).toMatchObject({ road: 'FOX', taken: 0 });
  for (const words of ['0 of 4 forts taken in a row', 'The night was ended early, with the army at Ash.'])
    await expect(page.getByText(words, { exact: true })).toBeInViewport();
  await expect(button('See night 2')).toBeInViewport();
  const pace = page.getByRole('combobox', { name: 'Pace' });
  await expect(pace).toBeInViewport();
  await pace.selectOption('Relaxed');
  await host.until(() => host.room.settings.clock === 'relaxed', 'a relaxed pace');
  await pace.selectOption('Brisk');
  await button('See night 2').click();
  await expect(page.getByRole('img', { name: /^Three officers work/ })).toBeInViewport({ ratio: 0.99 });
  await expect(button('Next night')).toBeInViewport();
  await expect(page.getByText(/Refuse a number below your promise/)).toBeInViewport();
  await check(page, 'march-council');

  for (const number of [2, 3, 4]) await night(number, false);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  const { taken } = await night(5, true);
  const film = page.getByRole('region', { name: 'Dawn' });
  await expect(film).toContainText('The army stopped at');
  await expect(film).toContainText('The turncoat was officer');
  await page.keyboard.press('Escape');
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await expect(page.getByRole('heading', { name: /march is over/ })).toBeInViewport();
  await check(page, 'march-finale');
  await button(/^Birch/).click();
  await check(page, 'march-fort');
  await button('Replay Birch').click();
  await expect(page.getByRole('combobox', { name: 'Fort' })).toHaveValue('2');
  await button('Back to the room').click();

  await expect(page.getByRole('list', { name: /honours/i })).toBeVisible();
  await expect(page.getByText('New best!')).toHaveCount(0);
  expect(host.room.campaign.best).toMatchObject({ taken, road: 'FOX' });
  await button('Challenge a friend').click();
  await expect(page.getByLabel('Link to this road')).toHaveValue(/\/\?road=FOX$/);
  await page.getByText('A new road', { exact: true }).click();
  await host.until(() => host.room.campaign.road === undefined, 'a new road');
  await page.getByText('Race this road again').click();
  await host.until(() => host.room.campaign.road === 'FOX', 'the same road');
  expect(await night(1, false)).toMatchObject({ road: 'FOX' });
  await expect(page.getByText(`This room’s best: ${taken} of`)).toBeVisible();
});
