/** On a phone, the player's board, caption and controls are in view together at every step. */
import path from 'node:path';
import type { Page } from '@playwright/test';
import { LivePlayer } from '../support/live-player.ts';
import { expect, test } from './fixtures.ts';
import { endBattle } from './support/dawn.ts';
import { isWhollyInSight } from './support/in-sight.ts';
import { endNow, startLesson } from './support/lesson.ts';
import { Person } from './support/person.ts';
import { expiringLink } from './support/replay.ts';

test.use({ locale: 'en-US', viewport: { width: 390, height: 664 } });

async function stepToTheEnd(page: Page): Promise<void> {
  const next = page.getByRole('button', { name: 'Next move' });
  let steps = 0;
  for (let more = true; more; steps += 1) {
    for (const part of [':is(.game, .position)', '.caption .words', '.controls']) {
      expect(await isWhollyInSight(page.locator(`.desk ${part}`)), `${part}, step ${steps}`).toBe(true);
    }
    const hidden = await page.locator('.pictures > *').evaluate((one) => one.scrollHeight - one.clientHeight);
    expect([hidden, await page.evaluate(() => scrollY)], `step ${steps}`).toEqual([0, 0]);
    more = await next.isEnabled();
    if (more) await next.click();
  }
  expect(steps).toBeGreaterThan(1);
}

for (const name of ['five-armies', 'story-stubborn', 'two-phase-commit/break-t3']) {
  test(`the replay of ${name} needs no scrolling, upright or sideways`, async ({ page }) => {
    await page.goto('/replay');
    await page.setInputFiles('input[type=file]', path.join(import.meta.dirname, `../../examples/${name}.jsonl`));
    await page.locator('li.game a').first().click();
    await page.getByRole('slider').fill('0');
    await expect(page.getByText(/^Move 0 of/)).toBeAttached();
    await stepToTheEnd(page);

    await page.setViewportSize({ width: 844, height: 390 });
    await page.keyboard.press('Home');
    await stepToTheEnd(page);

    await page.setViewportSize({ width: 390, height: 664 });
    await page.keyboard.press('Home');
    await page.getByRole('button', { name: 'Diagram', exact: true }).click();
    await page.keyboard.press('End');
    await expect.poll(() => page.locator('.cursor').evaluate(isInItsPanel)).toBe(true);
    for (const part of ['.chart', '.controls']) await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
  });
}

function isInItsPanel(cursor: Element): boolean {
  const { top } = cursor.getBoundingClientRect();
  const panel = cursor.closest('.chart')?.getBoundingClientRect();
  return panel !== undefined && top > panel.top && top < panel.bottom;
}

for (const lesson of ['one-raid', 'crossing']) {
  test(`the end of the lesson ${lesson} leads to a replay that needs no scrolling`, async ({ page }) => {
    await startLesson(page, lesson);
    await endNow(page);
    await page.getByRole('button', { name: 'Replay the game' }).click();
    await page.getByRole('slider', { name: 'Position in the game' }).first().fill('0');
    await stepToTheEnd(page);
  });
}

test('the ending and its replay name the players, and a shared link doesn’t @ci', async ({
  browser,
  page,
  baseURL,
}) => {
  const host = new Person(page, 'Ada');
  const friend = await new LivePlayer(baseURL, 'ms wu').join(await host.createRoom());
  await friend.sit('A1');
  await host.button('Start the battle').click();
  await host.move(host.stamp(/^Ask with/));
  await endBattle(page);
  const camp = (on: Page) => on.locator(':is(.dawn, .desk) [data-seat=A1] :is(.name b, .one-line)');
  await expect(camp(page)).toHaveText('ms wu', { useInnerText: true });

  await host.button('Replay the game').click();
  await expect(page.getByLabel('View as')).toContainText('ms wu');
  const { page: theirs } = await Person.arrive(browser, 'Sam', {});
  await theirs.goto(await expiringLink(page));
  await expect(camp(theirs)).toHaveText(/^general 1$/i);
  expect(await theirs.content()).not.toContain('ms wu');
  friend.close();
});
