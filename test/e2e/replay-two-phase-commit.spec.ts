import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from './fixtures.ts';
import { lookAround } from './support/look.ts';
import { Person } from './support/person.ts';
import { expiringLink } from './support/replay.ts';

const file = (name: string) => ({
  name: `${path.basename(name)}.jsonl`,
  mimeType: 'application/jsonl',
  buffer: readFileSync(path.join(import.meta.dirname, `../../examples/${name}.jsonl`)),
});

test('records of both protocols are judged together, and a blocked game is replayed and stored', async ({ page }) => {
  await page.goto('/judge');
  await page.setInputFiles('input[type=file]', [file('two-phase-commit/blocked-after-commit'), file('story-stubborn')]);
  await expect(page.locator('li.game', { hasText: 'stubborn' })).toContainText('Agreement broken');
  const blocked = page.locator('li.game', { hasText: 'blocked-after' });
  await expect(blocked).toContainText('Two-phase commit');
  await blocked.getByRole('link').click();

  await expect(page.getByRole('slider').last()).toBeVisible();
  await page.keyboard.press('Home');
  await page.getByRole('button', { name: 'Next move' }).click();
  await expect(page).toHaveURL(/at=\d+/);
  await page.keyboard.press('End');
  await page.getByRole('button', { name: 'Diagram' }).click();
  await expect(page.getByRole('group', { name: 'Space-time diagram' })).toHaveAccessibleDescription(
    /In doubt: general 2/,
  );
  await expect(page.locator('.timeline')).toContainText('committed');

  await page.getByRole('button', { name: 'Filter and export' }).click();
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Vector (SVG)' }).click();
  expect(readFileSync(await (await saved).path(), 'utf8')).toContain('decision: commit');
  await page.keyboard.press('Escape');

  await page.getByLabel('View as').selectOption('A2');
  await expect(page.getByText('decision: commit')).toHaveCount(0);
  await page.getByLabel('View as').selectOption('all');
  await lookAround(page, 'replay-two-phase-commit');

  await page.goto('/replay');
  await expect(blocked.getByRole('link')).toBeVisible();
});

test('a game in a room is debriefed, replayed from a seat and shared', async ({ browser, page }) => {
  const host = new Person(page, 'Hana');
  const code = await host.open();
  await page.getByText('Settings', { exact: true }).click();
  await page.getByRole('group', { name: 'Protocol' }).getByText('Two-phase commit', { exact: true }).click();
  const general = await Person.arrive(browser, 'Ann', {});
  await general.join(code);
  await general.button('Sit here: general 1').click();
  await host.button('Start the battle').click();
  await expect(general.prompt).toContainText('How do you vote?');
  await expect(page.getByRole('group', { name: 'Space-time diagram' })).toContainText('the officer to Ann: prepare');
  await host.button('End now').click();
  await host.button('Yes, end it now').click();

  await page.getByRole('button', { name: /^Lead/ }).click();
  await expect(page.getByLabel('View as')).toContainText('Ann');
  await expect(page.getByText(/^Move 0 of/)).toBeAttached();
  await page.getByRole('button', { name: 'Next move' }).click();
  await expect(general.page.locator('.caption .words:visible')).toHaveText(
    'The officer asked whether every army was ready.',
  );

  await general.page.goto('/replay');
  await general.page.getByRole('listitem').getByRole('link', { name: /Room/ }).click();
  await general.page.getByLabel('View as').selectOption('A1');
  await expect(general.page.getByText('As Ann saw it')).toBeVisible();
  const link = await expiringLink(general.page, 'What general 1 saw');
  const stranger = await Person.arrive(browser, 'Sam', {});
  await stranger.page.goto(link);
  await expect(stranger.page.getByRole('slider').last()).toBeVisible();
  await stranger.page.keyboard.press('End');
  await expect(stranger.page.getByText('The game is over').first()).toBeVisible();
});
