/** The red army's lesson, played by a person alone: messengers are captured by hand until a minute has passed. */
import type { Locator, Page } from '@playwright/test';
import { expect, test } from './fixtures.ts';
import { startLesson, verdictOn } from './support/lesson.ts';
import { look } from './support/look.ts';
import { Person } from './support/person.ts';
import { startOnStoppedClock } from './support/solo-clock.ts';

test.use({ locale: 'en-US' });

test('the red army’s board fits a phone either way up, and a messenger is captured by keyboard @ci', async ({
  page,
}) => {
  await startLesson(page, 'red-army');
  const messenger = page.locator('.messenger').first();
  await messenger.waitFor();
  await page.getByRole('button', { name: 'Pause' }).click();
  for (const viewport of [
    { width: 390, height: 664 },
    { width: 844, height: 390 },
  ]) {
    await page.setViewportSize(viewport);
    await expect.poll(() => page.evaluate(() => document.documentElement.scrollHeight)).toBe(viewport.height);
    await expect(messenger).toBeInViewport({ ratio: 1 });
    await expect(page.getByRole('button', { name: 'Copy' })).toBeInViewport({ ratio: 1 });
    await look(page, 'red-board', `${viewport.width}`);
  }
  await page.keyboard.press('ArrowRight');
  await expect(page.locator('.messenger:focus')).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(page.getByText('Captures left: 19 of 20')).toBeVisible();
});

test('a red army that captures only accept letters blocks consensus within its budget, and is told why it worked', async ({
  page,
}) => {
  const red = new Person(page, 'Player');
  const pass = await startOnStoppedClock(page, 'red-army');
  await expect(page.getByText('Failures and delays', { exact: true })).toBeVisible();
  await expect(page.getByText('Let no time be chosen for 60 s.')).toBeInViewport();
  await expect(page.getByText(/^Captures left: \d+ of 20$/)).toBeInViewport();
  await expect(red.button('End now')).toBeInViewport();
  for (const left of [/0:3\d/, /0:0\d/]) await captureUntil(page, pass, 'accept #', timer(page, left));
  await captureUntil(page, pass, 'accept #', verdictOn(page));
  await page.clock.resume();
  await expect(page.getByRole('heading', { name: 'You held them off for 60 seconds' })).toBeVisible();

  const debrief = page.getByRole('region', { name: 'All goals reached' });
  const score = debrief.getByRole('group', { name: /^Score: [1-9]\d*$/ });
  await expect(score).toContainText('That’s your best so far.');
  await expect(score).toContainText(/no officer got|must accept under one number/);
  await look(page, 'red-alone', 'debrief');
});

test('a red army that captures every messenger blocks consensus, but misses the lesson’s goal', async ({ page }) => {
  const pass = await startOnStoppedClock(page, 'red-army');
  const overBudget = page.getByText(/^Over budget: \d+ stopped, 20 allowed$/);
  await captureUntil(page, pass, '', overBudget);
  await expect(overBudget).toBeInViewport();
  await captureUntil(page, pass, '', verdictOn(page));
  await page.clock.resume();
  await expect(page.getByRole('heading', { name: 'You stopped too many messengers' })).toBeVisible();
  await expect(page.getByRole('region', { name: /^0 of 1 goal/ })).toContainText('But your budget was 20.');
});

const timer = (page: Page, left: RegExp): Locator => page.getByRole('timer').filter({ hasText: left });

const STEP_MS = 500;
/** Twice the length of the game. */
const MAX_STEPS = 240;

/** Lets time pass until `goal` is shown, and keeps capturing the messengers whose letters have this text. */
async function captureUntil(page: Page, pass, text: string, goal: Locator): Promise<void> {
  for (let step = 0; step < MAX_STEPS && !(await goal.isVisible()); step += 1) {
    await pass(STEP_MS);
    // Officers don't try again if all their messengers fall in the instant of leaving, which only a stopped clock allows.
    if (text !== '' || step % 3 === 0) await page.evaluate(capture, text);
  }
  await expect(goal).toBeVisible();
}

/** Runs in the page. It presses only what a finger would hit. */
function capture(text: string): void {
  for (const messenger of document.querySelectorAll<HTMLElement>('.messenger')) {
    const { x, y, width, height } = messenger.getBoundingClientRect();
    const isHit = messenger.contains(document.elementFromPoint(x + width / 2, y + height / 2));
    if (isHit && messenger.textContent.includes(text)) messenger.click();
  }
}
