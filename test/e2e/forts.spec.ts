import { readFileSync } from 'node:fs';
import { unzipSync } from 'fflate';
import { playedNight } from '../support/played-night.ts';
import { expect, test } from './fixtures.ts';
import { lookAround } from './support/look.ts';
import { Person } from './support/person.ts';
import { expiringLink, fromMenu } from './support/replay.ts';

const fort = (page, number) => page.locator(`[data-fort="${number}"]`).filter({ visible: true });

const replayButton = (page) => page.getByRole('dialog').getByRole('button', { name: /^Replay/ });

async function replay(page, number) {
  await fort(page, number).click();
  await replayButton(page).click();
}

async function download(page, name) {
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name, exact: true }).click(),
  ]);
  return readFileSync(await file.path());
}

test('the record of a night of the march lists its forts (log slots), and each opens as an ordinary replay', async ({
  page,
}) => {
  const reader = new Person(page, 'Ann');
  await page.goto('/judge');
  await page.setInputFiles('input[type=file]', {
    name: 'night.jsonl',
    mimeType: 'text/plain',
    buffer: Buffer.from(playedNight('turncoat').text),
  });
  await page.getByRole('link', { name: /^Replay/ }).click();
  await replay(page, 3);
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Crow');
  await page.getByLabel('Fort', { exact: true }).selectOption('Birch');
  await page.reload();
  await reader.button(/^More$/).click();
  expect(String(await download(page, 'Download'))).toContain('"id":"night.2"');
  await page.getByLabel('View as').selectOption('A1');
  await reader.button('All forts').click();
  await expect(fort(page, 2)).toBeFocused();
  expect(Object.keys(unzipSync(await download(page, 'Download all forts (zip)')))).toHaveLength(12);
  await page.goBack();
  await expect(page.getByLabel('View as')).toBeVisible();

  await page.goto('/replay/night?fort=2&at=40');
  const move = await page.getByText(/^Move \d+ of/).innerText();
  await fromMenu(page, 'Play live from here');
  await reader.button('Watch the bots play on').click();
  await page.locator('a[href$="&fort=2"]').click();
  await expect(page.getByText(move)).toBeVisible();

  await page.goto('/replay');
  await expect(page.getByText('night.jsonl')).toHaveCount(1);

  await page.goto('/replay/night?fort=13');
  await expect(page.getByText('This night has no such fort.')).toBeVisible();
  await reader.button('All forts').click();
  await lookAround(page, 'night-road');
});

test('a fort (log slot) where agreement broke can be replayed with a correction, exported and retried', async ({
  page,
}) => {
  const reader = new Person(page, 'Ann');
  const buffer = Buffer.from(playedNight('road', { forgetful: true }).text);
  await page.goto('/judge');
  await page.setInputFiles('input[type=file]', { name: 'night.jsonl', mimeType: 'text/plain', buffer });
  await page.getByRole('link', { name: /^Replay/ }).click();
  await reader
    .button(/: split/)
    .first()
    .click();
  await replayButton(page).click();
  await page.locator('.question').first().click();
  await reader.button('Diagram').click();
  await expect(page.locator('.desk.sideline rect.vanguard')).toHaveCount(1);
  await reader
    .button(/^The vanguard’s officer/)
    .first()
    .click();
  await expect(page.getByText(/^The vanguard is yesterday’s team/)).toBeVisible();
  await reader.button(/^Board$/).click();
  await expect(page.getByText('Vanguard', { exact: true }).first()).toBeVisible();
  await fromMenu(page, 'Export diagram');
  expect(String(await download(page, /Mermaid/))).toContain('yesterday’s team, left');
  await page.goto('/replay/night/retry?as=A1');
  await expect(page.getByRole('navigation', { name: 'Retry my mistakes' })).toContainText('1 of');
});

test('a host watches the march’s forts (log slots) live, and then leads a player through their replays', async ({
  browser,
  page,
}) => {
  const host = new Person(page, 'Ms Wu');
  const code = await host.open();
  await host.choose('The march');
  const guest = await Person.arrive(browser, 'Ann', {});
  await guest.join(code);
  await expect(guest.button(/^Leave seat/)).toBeVisible();
  await expect(host.button(/^Start the/)).toBeInViewport();
  await host.button(/^Start the/).click();
  await fort(page, 2).click();
  await expect(page.getByText('Watching Birch')).toBeVisible();
  await expect(page.getByText(/officer 2 sends/).first()).toBeVisible();
  await host.button('End now').click();
  await host.button(/^Yes/).click();

  await host.button('Lead the debrief').click();
  await expect(page.getByText('1 following')).toBeVisible();
  await replay(page, 2);
  await expect(guest.page.getByRole('region', { name: 'Debrief' })).toContainText('Birch');
  await host.button('All forts').click();
  await replay(page, 3);
  await expect(guest.page.getByRole('region', { name: 'Debrief' })).toContainText('Crow');
  await page.goBack();

  await guest
    .button(/replay/i)
    .first()
    .click();
  await expect(guest.button('Back to the room')).toBeVisible();
  await replay(guest.page, 2);
  await expect(guest.page.getByLabel('View as')).toBeVisible();
  const size = guest.page.viewportSize();
  await guest.page.setViewportSize({ width: 360, height: 640 });
  await expect(guest.page.locator('.desk .controls')).toBeInViewport({ ratio: 0.99 });
  await guest.button('Back to the room').click();
  await guest.page.setViewportSize(size);

  await guest.page.goto('/replay');
  await guest.page.locator('li.game', { hasText: '0 of 4 forts' }).getByRole('link').click();
  await guest.page.waitForURL(/replay\/./);
  const night = guest.page.url();
  await replay(guest.page, 2);
  await page.goto(await expiringLink(guest.page));
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Birch');

  // The address of one seat's log opens the whole night.
  await guest.page.goto(`${night}.P1`);
  await expect(fort(guest.page, 1)).toHaveAccessibleName(/the army waits here/);
  await replay(guest.page, 1);
  await expect(guest.page.getByRole('heading', { level: 1 })).toContainText('Ash');
  await expect(guest.page.getByText(/^Move (\d+) of \1$/)).toBeVisible();
});
