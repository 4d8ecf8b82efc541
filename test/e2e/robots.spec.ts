/** Nobody reaches the goals of a lesson with a decision by pressing what is most prominent, or by doing nothing. */
import type { Locator, Page } from '@playwright/test';
import { LESSONS } from '../../shared/lessons/ladder.ts';
import { expect, test } from './fixtures.ts';
import { pressIfThere } from './table/changing-page.ts';
import { beginFast } from './table/fast-lesson.ts';
import { nameOf } from './table/person.ts';
import { RuleFollower } from './table/rule-follower.ts';

test.use({ locale: 'en-US', viewport: { width: 390, height: 844 } });

/** Every seat of every lesson with a decision. In the default run, only site.spec.ts plays a lesson by the rules. */
const PARTS = LESSONS.flatMap(({ id, seats, goals }) =>
  goals.some(({ kind }) => kind === 'decide' || kind === 'answer')
    ? seats.flatMap((seat) => (seat === 'red' ? [] : [[id, seat] as const]))
    : [],
);

const MISSED = /^\d of \d goals? reached/;

for (const [lesson, seat] of PARTS) {
  test(`the masher presses what is most prominent: ${lesson}, ${nameOf(seat)} @long`, async ({ page, baseURL }) => {
    await beginFast(page, baseURL ?? '', lesson, seat, 4);
    await mash(page);
    await end(page);
    await expect(page.getByRole('region', { name: MISSED })).toBeVisible();
  });
}

for (const [lesson, seat] of PARTS) {
  test(`who follows the rules reaches all goals: ${lesson}, ${nameOf(seat)} @long`, async ({ page, baseURL }) => {
    const person = await beginFast(page, baseURL ?? '', lesson, seat, 2);
    await new RuleFollower(person, seat).play();
    await expect(page.getByRole('region', { name: 'All goals reached' })).toBeVisible();
  });
}

test('the idler does nothing, and has reached nothing', async ({ page, baseURL }) => {
  await beginFast(page, baseURL ?? '', 'crossing', 'P1', 4);
  await end(page);
  await expect(page.getByRole('region', { name: /^0 of \d goals? reached/ })).toBeVisible();
});

const verdict = (page: Page): Locator => page.getByRole('heading', { name: 'Verdict', level: 1 });

/** Enough for every lesson. */
const MOST_PRESSES = 50;
/** A person, too, looks up between two presses. */
const LOOK_MS = 150;

async function mash(page: Page): Promise<void> {
  const pressed = new Map<string, number>();
  let presses = 0;
  for (let times = 0; times < MOST_PRESSES && !(await verdict(page).isVisible()); times += 1) {
    await chooseFirst(page);
    if (await pressFilled(page, pressed)) presses += 1;
    await page.waitForTimeout(LOOK_MS);
  }
  expect(presses, 'whoever presses nothing is the idler').toBeGreaterThan(0);
}

/** Where something is to be chosen: what stands first. */
async function chooseFirst(page: Page): Promise<void> {
  const dialog = page.getByRole('dialog').getByRole('button', { name: /^yes$/i });
  const time = page.getByRole('group', { name: 'Suggested times' }).getByRole('button');
  const choice = page.locator('main fieldset label:has(input[type=radio]:enabled)');
  for (const one of [dialog, time, choice]) await pressIfThere(one);
}

/** The filled button; of several, the one that was pressed least. */
async function pressFilled(page: Page, pressed: Map<string, number>): Promise<boolean> {
  const filled = page.locator('.button.primary:visible');
  const names = await filled.allInnerTexts();
  const times = names.map((name) => pressed.get(name) ?? 0);
  const at = times.indexOf(Math.min(...times));
  const name = names[at];
  if (name === undefined) return false;
  pressed.set(name, (pressed.get(name) ?? 0) + 1);
  return pressIfThere(filled.nth(at));
}

async function end(page: Page): Promise<void> {
  if (await verdict(page).isVisible()) return;
  await page.getByRole('button', { name: 'Menu', exact: true }).click();
  await page.getByRole('button', { name: 'End now' }).click();
  await page.getByRole('button', { name: 'Yes, end it now' }).click();
  await expect(verdict(page)).toBeVisible();
}
