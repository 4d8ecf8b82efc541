/** The proof, the exam and the workshop, by keyboard alone. */
import type { Locator, Page } from '@playwright/test';
import { blankSavedWork } from '#client/learning/workshop/stored-work.ts';
import { examQuestions } from '#client/protocols/paxos/course/exam.ts';
import { CHOICES } from '#shared/protocols/paxos/puzzles/design.ts';
import { expect, test } from './fixtures.ts';
import { check, PHONE } from './support/look.ts';
import { picture } from './support/picture.ts';

test.use({ viewport: PHONE, locale: 'en-US' });

/** More controls than any of these screens has. */
const MAX_TABS = 30;

async function activate(page: Page, control: Locator): Promise<void> {
  const hasFocus = (): Promise<boolean> => control.evaluate((element) => element === document.activeElement);
  for (let tabs = 0; !(await hasFocus()); tabs += 1) {
    if (tabs === MAX_TABS) throw new Error(`Tab never reaches ${String(await control.textContent())}`);
    await page.keyboard.press('Tab');
  }
  await page.keyboard.press('Enter');
}

test('a student completes the proof and takes the exam', async ({ page }) => {
  const press = async (...names: readonly (string | RegExp)[]): Promise<void> => {
    for (const name of names) await activate(page, page.getByRole('button', { name }).first());
  };
  const ask = (...generals: readonly number[]): Promise<void> => press(...generals.map((one) => `Ask general ${one}`));

  await page.goto('/course/why-highest');
  await press('#3, 06:00', 'Continue');
  await ask(1, 2, 3);
  await press('Continue', /^No/, 'Continue', /^#2/, /^#3/, 'Continue');
  await ask(1, 2, 3);
  await check(page, 'the reports of a majority');
  await press(/^#4/, 'Continue');
  await ask(1, 2, 5);
  await press(/^#5/, 'Continue', /^Its highest-numbered report/, 'Continue');

  await page.goto('/course/exam');
  const { seed } = await page
    .waitForFunction(() => localStorage.getItem('exam'))
    .then(async (stored) => JSON.parse((await stored.jsonValue()) ?? '') as { seed: string });
  for (const [at, { key, options }] of examQuestions(seed).entries()) {
    await expect(page.getByText(`Question ${at + 1} of 6`)).toBeVisible();
    const answer = at === 1 ? options.find(({ id }) => id !== key)?.id : key;
    await activate(page, page.locator(`[data-option="${answer}"]`));
    await press(at === 5 ? 'See results' : 'Next question');
  }
  await expect(page.getByRole('heading', { name: 'You got 5 of 6 right.' })).toBeFocused();
  await expect(page.getByRole('link', { name: /^Next: / })).toBeInViewport({ ratio: 1 });
  await activate(page, page.getByRole('link', { name: /^See why in/ }));
  await expect(page).toHaveURL(/\/puzzles\/no-promise/);
  await activate(page, page.getByRole('link', { name: 'Back to your result' }));
  await expect(page.getByText('You got 5 of 6 right.')).toBeVisible();
  await check(page, 'the results');

  const stored = await page.evaluate(() => localStorage.getItem('progress'));
  const { items } = JSON.parse(stored ?? '') as { items: object };
  expect(Object.keys(items).sort()).toEqual(['exam', 'why-highest']);
});

test('on a small phone, skipping a workshop attack to its result shows the cause without resizing the board', async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  const draft = { ...Object.fromEntries(Object.entries(CHOICES).map(([line, [right]]) => [line, right])), raise: 'no' };
  const work = JSON.stringify({ ...blankSavedWork(), draft });
  await page.addInitScript((text) => localStorage.setItem('workshop:workshop', text), work);
  await page.goto('/course/workshop');
  await page.getByRole('button', { name: 'Face the red army' }).click();
  const skip = page.getByRole('button', { name: 'Skip to the result' });
  await skip.waitFor();
  const size = () => page.locator('.puzzle').evaluate(({ clientWidth, clientHeight }) => [clientWidth, clientHeight]);
  const before = await size();
  await skip.click();
  await expect(page.getByText('without raising the promise')).toBeInViewport({ ratio: 1 });
  expect(await size()).toEqual(before);
  await expect(page.locator('.compact')).toHaveCount(0);
});

test('a student fills in a blank protocol design, and repairs it until the red army can’t break it @picture @ci', async ({
  page,
}) => {
  const press = async (...names: readonly (string | RegExp)[]): Promise<void> => {
    for (const name of names) await activate(page, page.getByRole('button', { name }).first());
  };
  await page.goto('/course/assemble');
  await expect(page.getByText(/^Never choose two different attack times/)).toBeVisible();
  await picture('workshop', page);
  await press('7 blanks left');
  await press(/^the same, for all/, /^every general/, /^the highest-numbered/);
  await check(page, 'the workshop');

  await page.reload();
  await press(/^Report/, /and its number$/, /exactly n$/, /^put it all/, /^a majority/);
  await press('Face the red army');
  await expect(page.getByText('Two officers both used #1')).toBeVisible();
  await press('Repair the plan', 'Hint');
  await expect(page.getByRole('button', { name: /new every round.*From a hint/ })).toBeFocused();
  await press('Face the red army');
  await expect(page.getByText('The red army tried every attack')).toBeVisible();
  await check(page, 'a search that ran out');
  await press('Now cut off a general', 'Skip to the result');
  await expect(page.getByText('waits forever')).toBeVisible();
  await press('Repair the plan', /^Wait for replies/, /^a majority/);
  await press('Face the red army', 'Now cut off a general', 'Skip to the result', 'Take the victory');
  for (const text of ['You have built Paxos', 'The last seat, again'])
    await expect(page.getByText(text)).toBeInViewport({ ratio: 1 });
  await check(page, 'the victory');
  await expect(page.getByText('a Paxos of your own').first()).toBeVisible();
  await press('Your plan');
  await expect(page.getByRole('dialog')).toContainText('exactly');
  await page.keyboard.press('Escape');
  const { items } = JSON.parse((await page.evaluate(() => localStorage.getItem('progress'))) ?? '');
  expect(items.workshop.stars).toEqual({ solved: true, par: true, unaided: false });
  await activate(page, page.getByRole('link', { name: 'Next: The last seat, again' }));
  await expect(page.getByRole('heading', { name: 'Goal: sell the seat twice' })).toBeVisible();
});
