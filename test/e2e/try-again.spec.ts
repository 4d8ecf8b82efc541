/** A game that is over, with a mistake in it: gone on with from before it, and the act itself tried again. */
import path from 'node:path';
import type { Page } from '@playwright/test';
import { expect, test } from './fixtures.ts';
import { skipDawn } from './support/dawn.ts';
import { propose } from './support/officer.ts';
import { Person } from './support/person.ts';
import { fromMenu } from './support/replay.ts';

const STUBBORN = path.join(import.meta.dirname, '../../examples/story-stubborn.jsonl');

/** Officer 1 broke O4 with event 48, and two times were chosen. */
async function open(page: Page, search: string): Promise<void> {
  await page.goto('/replay');
  await page.setInputFiles('input[type=file]', STUBBORN);
  await page.locator('li.game a').first().click();
  await expect(page.getByRole('slider')).toBeVisible();
  const { pathname } = new URL(page.url());
  await page.goto(pathname + search);
}

test('bots play on from a position in a replay, and reach a different verdict', async ({ page }) => {
  await open(page, '?at=47');
  await fromMenu(page, 'Play live from here');
  const dialog = page.getByRole('dialog', { name: 'Play live from here' });
  await dialog.getByRole('button', { name: 'Watch the bots play on' }).click();
  await page.waitForURL(/\/room\/[A-Z0-9]+$/);
  await expect(page.getByText('This what-if game continues from a moment of an earlier game.')).toBeVisible();
  const happened = page.getByRole('region', { name: 'What happened' }).getByRole('listitem');
  await page.getByRole('button', { name: 'Start the clock' }).click();
  // A bot in the officer's seat carries on with the time that was reported.
  await expect(happened.filter({ hasText: 'officer 1 sends accept #3, 07:00' }).first()).toBeVisible();
  await skipDawn(page);
  await page.getByRole('button', { name: 'Replay the game' }).click();
  await expect(page.locator('.result h2')).toHaveText('Consensus reached: 07:00');
});

test('retrying an officer’s mistake: the wrong time is refused with a reason, and the right one stays solved @ci', async ({
  page,
}) => {
  await open(page, '/retry?as=P1');
  const officer = new Person(page, 'Player');
  await expect(page.getByText('0 solved')).toBeVisible();
  await officer.press(officer.stamp('Propose 06:00'));
  await expect(page.getByRole('alert')).toContainText('Follow the report with the highest number, #2.');
  await propose(officer, 3, '07:00');
  await expect(officer.prompt).toHaveText('Correct: 07:00 was reported under the highest number, #2.');
  await page.reload();
  await expect(page.getByText('1 solved')).toBeVisible();
});
