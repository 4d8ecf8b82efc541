/** A student leaves a shared computer. */
import path from 'node:path';
import { LiveInstructor } from '../support/live-class.ts';
import { expect, test } from './fixtures.ts';
import { giveNameAndPin } from './support/class.ts';
import { lookAround } from './support/look.ts';

const press = (page, name) => page.getByRole('button', { name, exact: true }).click();

test('signing out applies to every tab, and deletes past games only if asked to', async ({ page, baseURL }) => {
  const instructor = new LiveInstructor(baseURL, 'Ms Wu');
  const code = await instructor.openClass();
  instructor.close();
  async function join(name) {
    await page.goto(`/class/${code}`);
    await giveNameAndPin(page, name);
    await expect(page.getByRole('main').getByText(`You’ve joined as ${name}`)).toBeVisible();
  }
  async function signOut() {
    await page.locator('header .opener').click();
    await press(page, 'Sign out');
    await press(page, 'Yes, sign out');
    await expect(page.getByRole('dialog', { name: 'You’re signed out' })).toBeVisible();
  }

  await join('Ann');
  const other = await page.context().newPage();
  await other.goto(`/class/${code}`);
  await expect(other.getByRole('main').getByText('You’ve joined as Ann').first()).toBeVisible();
  // The tab keeps its own copy of her token while it shows another page.
  await other.evaluate((key) => sessionStorage.setItem(key, localStorage.getItem(key).split('/')[0]), `class/${code}`);
  await other.goto('/replay');
  await other.setInputFiles('input[type=file]', path.join(import.meta.dirname, '../../examples/story-stubborn.jsonl'));
  const game = other.getByRole('link', { name: 'Replay: Paxos, 3 armies' });
  await expect(game).toBeVisible();

  const reloaded = other.waitForEvent('load');
  await signOut();
  await press(page, 'Keep everything');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await reloaded;
  await expect(game).toBeVisible();
  expect(await other.evaluate((key) => sessionStorage.getItem(key), `class/${code}`)).toBeNull();

  await join('Bo');
  await signOut();
  await lookAround(page, 'signed-out');
  await page.getByRole('dialog').locator('.primary').click();
  await expect(game).toHaveCount(0);
});
