/** Somebody who has never heard of Paxos, alone with a phone, in Chinese: from the first lesson to the end of the second. */
import type { Page } from '@playwright/test';
import { measureSlowness } from '../support/slowness.ts';
import { expect, test } from './fixtures.ts';
import { pressAway, recordGame, rightOption } from './table/lesson.ts';
import { look } from './table/look.ts';

test.use({
  viewport: { width: 360, height: 780 },
  hasTouch: true,
  isMobile: true,
  locale: 'zh-CN',
  colorScheme: 'dark',
  contextOptions: { reducedMotion: 'no-preference' },
});

/** Before the first letter is sealed, in milliseconds: half of what a person may take, as a person has to read. */
const FIRST_LETTER = 30_000;

async function sealFirstLetter(page: Page): Promise<void> {
  await page.goto('/lessons/two-armies');
  const begun = Date.now();
  await page.getByRole('button', { name: '开始', exact: true }).tap();
  await page.getByRole('button', { name: '06:00' }).tap();
  await page.getByRole('button', { name: /^盖印/ }).tap();
  await expect(page.getByText('已送出：我们在 06:00 进攻。')).toBeAttached();
  expect(Date.now() - begun).toBeLessThan(FIRST_LETTER * measureSlowness());
}

test('a newcomer seals the first letter at once', async ({ page }) => {
  await sealFirstLetter(page);
  await look(page, 'lesson-table', 'newcomer');
});

test('a newcomer climbs through the first lessons @long', async ({ page }) => {
  const button = (name: string | RegExp) => page.locator('.desk').getByRole('button', { name, exact: true });
  const seal = () => pressAway(button(/^(盖印|下达命令)/), 'tap');
  const choose = async (time: string): Promise<void> => {
    await button(time).tap();
    await seal();
  };
  const answerQuestion = async (): Promise<void> => {
    await expect(page.getByRole('dialog')).toBeVisible();
    await (await rightOption(page)).tap();
    await page.getByRole('dialog').getByRole('button', { name: '继续' }).tap();
  };
  const reached = page.getByRole('heading', { name: '目标全部完成' });

  await recordGame(page);
  await sealFirstLetter(page);
  for (let confirmations = 0; confirmations < 2; confirmations += 1) {
    await pressAway(button(/^拆开/), 'tap');
    await button('继续').tap();
    await choose('06:00');
  }
  await answerQuestion();
  await choose('06:00');
  await expect(reached).toBeVisible();
  await look(page, 'lesson-debrief', 'newcomer');

  await expect(page.getByRole('link', { name: /^下一步：/ })).toHaveAttribute('href', '/puzzles/accept-everything');
  await page.getByRole('link', { name: '课程', exact: true }).tap();
  await page.getByRole('link', { name: '一个将军' }).tap();
  await page.getByRole('button', { name: '开始', exact: true }).tap();
  // The player has opened two letters by hand, so these open by themselves.
  for (const [entry, reply] of [
    ['写下 #1', /^ok/],
    ['写下 #2', /^ok/],
    [null, /^rejected/i],
    [/^写下 #2.*07:00/, /^accepted/i],
  ] as const) {
    if (entry !== null) await button(entry).tap();
    await page.getByRole('radio', { name: reply }).tap();
    await seal();
  }
  await choose('07:00');
  await answerQuestion();
  await expect(reached).toBeVisible();

  await expect(page.getByRole('link', { name: /^下一步：/ })).toHaveAttribute('href', '/puzzles/first-report');
  await page.getByRole('link', { name: '另有 1 项' }).tap();
  await expect(page.locator('#one-officer')).toBeFocused();
  await expect(page.getByText('完成 1/15')).toBeVisible();
  await page.reload();
  await expect(page.getByText('完成 1/15')).toBeVisible();
});
