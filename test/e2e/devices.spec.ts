/** What only a real browser shows: date fields, time zones, landscape phones, forced colours and the wake lock. */
import type { Locator, Page } from '@playwright/test';
import { LiveStudent } from '../support/live-class.ts';
import { expect, test } from './fixtures.ts';
import { besideDesk, instructorAt } from './support/class.ts';

const LANDSCAPE = { width: 740, height: 300 };

test.use({ locale: 'en-US', timezoneId: 'Asia/Shanghai', viewport: { width: 1280, height: 800 } });

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).first();
const styleOf = (element: Locator, property: string) =>
  element.evaluate((one, name) => getComputedStyle(one).getPropertyValue(name), property);

/** The classes of the elements inside that stay in place while the rest scrolls. */
const pinnedIn = (part: Locator) =>
  part.evaluate((root) =>
    [...root.querySelectorAll('*')]
      .filter((one) => one.checkVisibility() && /sticky|fixed/.test(getComputedStyle(one).position))
      .map((one) => one.className),
  );

test('a deadline needs a time, names its time zone, and can be changed and removed', async ({ page }) => {
  const instructor = await instructorAt(page);
  await instructor.addHomework();
  await page.getByLabel('Title (optional)').fill('Week 3');
  const deadline = page.getByLabel('Deadline (optional)');
  const card = page.getByRole('dialog', { name: 'Week 3' });
  await expect(page.getByText('In your time zone: China Standard Time.')).toBeVisible();
  await deadline.clear();
  await deadline.pressSequentially('01022099');
  await button(page, /^Assign$/).click();
  await expect(page.getByRole('tabpanel').getByRole('alert')).toContainText('Enter both a full date and a time');
  await expect(card).toHaveCount(0);
  await deadline.fill('2099-01-02T08:00');
  await button(page, /^Assign$/).click();
  await expect(card).toContainText(/until Jan 2, 2099, 8:00\sAM GMT\+8/);

  await expect(deadline).toHaveValue('2099-01-02T08:00');
  await deadline.press('Backspace');
  await button(page, 'Save deadline').click();
  await expect(page.getByRole('tabpanel').getByRole('alert')).toContainText('Enter both a full date and a time');
  await deadline.fill('2001-01-01T08:00');
  await button(page, 'Save deadline').click();
  await expect(page.getByRole('tabpanel').getByRole('alert')).toContainText('already passed');
  await deadline.fill('2099-03-04T17:30');
  await button(page, 'Save deadline').click();
  await expect(card).toContainText(/until Mar 4, 2099, 5:30\sPM GMT\+8/);

  await button(page, 'Remove deadline').click();
  await expect(card).not.toContainText('2099');
});

test('with forced colours, only the selected tab and the chosen option are marked', async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  await instructorAt(page);
  const marks = async (tab: Locator) => [
    await styleOf(tab, 'background-color'),
    await styleOf(tab, 'border-bottom-color'),
  ];
  const [fill, line] = await marks(page.getByRole('tab', { selected: true }));
  const others = await marks(page.getByRole('tab', { selected: false }).first());
  expect(others).not.toContain(fill);
  expect(others).not.toContain(line);
  expect(await styleOf(page.locator('[aria-pressed=true]').first(), 'background-color')).toBe(fill);
});

test('on a landscape phone, nothing covers a class question, the dashboard, a lesson or a puzzle', async ({
  page,
  baseURL,
}) => {
  const { code } = await instructorAt(page);
  const student = new LiveStudent(baseURL ?? '', 'student');
  await student.attend(code, 'Ann');
  student.close();
  const phone = await page.context().newPage();
  await phone.setViewportSize(LANDSCAPE);
  await phone.addInitScript(([key, token]) => localStorage.setItem(key, token), [
    `class/${code}`,
    student.token,
  ] as const);
  await phone.goto(`/class/${code}`);
  await expect(phone.getByRole('main')).toContainText('Ann');
  await besideDesk(page, async (instructor) => {
    const steps = (['arrive', 'play', 'discuss'] as const).map((kind) => ({ kind, minutes: null }));
    await instructor.rule({ type: 'set-steps', steps });
    await instructor.rule({ type: 'go', from: 0, to: 1 });
  });
  await expect(phone.locator('.seat .desk')).toBeVisible();

  await besideDesk(page, async (instructor) => {
    await instructor.go(2);
    await instructor.rule({ type: 'discuss', after: 0 });
  });
  const option = phone.getByRole('list', { name: 'Answers' }).getByRole('button').last();
  await phone.setViewportSize({ width: 568, height: 320 });
  await expect(option).toBeInViewport({ ratio: 0.9 });
  await option.click();
  await expect(option).toHaveAttribute('aria-pressed', 'true');
  const letter = option.locator('.letter');
  for (const colorScheme of ['dark', 'light'] as const) {
    await phone.emulateMedia({ forcedColors: 'active', colorScheme });
    expect(await styleOf(letter, 'color')).toBe(await styleOf(option, 'color'));
    expect(await styleOf(letter, 'color')).not.toBe(await styleOf(option, 'background-color'));
  }
  expect(await pinnedIn(phone.getByRole('main'))).toEqual([]);

  await page.setViewportSize(LANDSCAPE);
  expect(await pinnedIn(page.locator('body'))).toEqual([]);
  await page.goto('/puzzles/first-report');
  await expect(page.locator('[data-move=s20]')).toBeVisible();
  expect(await pinnedIn(page.locator('body'))).toEqual([]);
  await page.goto('/lessons/one-officer');
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
  expect(await pinnedIn(page.locator('body'))).toEqual([]);
});

test('the projector view asks to keep the screen on', async ({ page }) => {
  await page.addInitScript(() => {
    navigator.wakeLock.request = (type) => {
      document.documentElement.dataset['lock'] = type;
      return Promise.reject(new DOMException('Low battery', 'NotAllowedError'));
    };
  });
  const { code } = await instructorAt(page);
  await page.goto(`/desk/${code}/wall`);
  await expect(page.locator('html')).toHaveAttribute('data-lock', 'screen');
});
