/**
 * No words overflow at 320 px, in either language: the pages that need nobody else. Tables, verdicts,
 * replays and classes are looked at by their own tests, with the same eyes (support/look.ts).
 */
import type { Page } from '@playwright/test';
import { LESSONS } from '../support/built-in-lessons.ts';
import { expect, test } from './fixtures.ts';
import { DAMAGED, FATAL, SOUND } from './records.ts';
import { change, NARROW, NARROWEST, smallFields } from './support/look.ts';
import { overflowing } from './support/overflow.ts';
import { variantsFor } from './support/sample.ts';

const LOCALES = ['en-US', 'zh-CN'] as const;
const RECORDS = Object.entries({ FATAL, SOUND, DAMAGED }).map(([name, text]) => ({
  name: `${name.toLowerCase()}.jsonl`,
  mimeType: 'application/jsonl',
  buffer: Buffer.from(text),
}));

async function fits(page: Page, state: string): Promise<void> {
  await expect(page.getByRole('heading', { level: 1 }).first()).toBeVisible();
  for (const locale of LOCALES) {
    await change(page, { ...NARROW, viewport: { width: NARROWEST, height: 568 }, locale });
    expect.soft(await overflowing(page), `${state}, ${locale}`).toEqual([]);
  }
  expect.soft(await smallFields(page), state).toEqual([]);
}

/** All that can be unfolded is. */
async function unfold(page: Page): Promise<void> {
  await page.evaluate(() => {
    for (const fold of document.querySelectorAll('details')) fold.open = true;
  });
}

test.use(NARROW);

test('no text overflows on the home page, the course, the lessons, the labs or the glossary', async ({ page }) => {
  for (const path of [
    '/',
    '/course/replicas',
    '/lessons',
    '/glossary',
    '/lab',
    '/lab/raft',
    ...LESSONS.map(({ id }) => `/lessons/${id}`),
  ]) {
    await page.goto(path);
    await fits(page, path);
  }
});

test('no text overflows in the library of games or in a replay', async ({ page }) => {
  await page.goto('/judge');
  await fits(page, 'library, empty');
  await page.setInputFiles('input[type=file]', RECORDS);
  await expect(page.locator('li.game a:focus')).toBeVisible();
  await unfold(page);
  await fits(page, 'library');
  const opened = page.locator('li.game a').first();
  await expect(opened).toBeVisible();
  await opened.click();
  await expect(page.getByRole('slider').last()).toBeVisible();
  await fits(page, 'replay');
  const tab = (place: number) => `.tabs button:nth-child(${place})`;
  // Every tab, ending with the questions, and then an answer and the moves that can follow it.
  for (const control of [...[3, 4, 2].map(tab), '.question', tab(2)]) {
    await page.locator(control).first().click();
    await expect(page.locator('.waiting-note')).toHaveCount(0);
    await fits(page, `replay, ${control}`);
  }
});

test('no text overflows in the lesson editor, with or without errors', async ({ page }) => {
  await page.goto('/lessons/edit');
  await fits(page, 'own lessons');
  await page.getByRole('button', { name: /^(Copy|复制)/ }).click();
  await page.waitForURL(/\/lessons\/edit\/./);
  await unfold(page);
  await fits(page, 'editor');
  await page.goto('/lessons/edit');
  await page.getByRole('button', { name: /^(Start from scratch|从空白开始)$/ }).click();
  await page.waitForURL(/\/lessons\/edit\/./);
  await unfold(page);
  await fits(page, 'editor with faults');
});

test('in a lobby, an empty class and not-found pages, text fits and no field makes an iPhone zoom in', async ({
  page,
}) => {
  await page.goto('/');
  await page.getByLabel(/Your name|你的名字/).fill('Ada 小明');
  await page.getByRole('button', { name: /^(Create room|创建房间)$/ }).click();
  await page.waitForURL(/\/room\/[A-Z0-9]+$/);
  await page.getByText(/^(Settings|设置)$/).click();
  await unfold(page);
  await fits(page, 'lobby');
  await page.goto('/desk');
  await page.getByRole('button', { name: /^(Start a class|创建课堂)$/ }).click();
  await page.waitForURL(/\/desk\/[A-Z0-9]+$/);
  await page.getByRole('button', { name: /^(Start briefing|开始讲解)$/ }).click();
  await page.getByRole('button', { name: /(Agenda|(?<!查看|修改)教案)$/ }).click();
  await fits(page, 'the plan of a class');
  const tabs = page.getByRole('tab');
  await expect(tabs).toHaveCount(5);
  for (let i = 0; i < 5; i += 1) {
    await tabs.nth(i).click();
    await unfold(page);
    await fits(page, `desk, tab ${i + 1}`);
  }
  for (const path of ['/desk', '/retry', '/room/NOSUCH', '/class/NOSUCH', '/lessons/none']) {
    await page.goto(path);
    await fits(page, path);
  }
});

for (const locale of variantsFor('too long', LOCALES)) {
  test(`the overflow check detects text that is too long for its element: ${locale}`, async ({ page }) => {
    await page.goto('/lessons/one-officer');
    await change(page, { ...NARROW, locale });
    expect(await overflowing(page)).toEqual([]);
    for (const place of ['.chip', '.button', 'h1', '.story p:not(.board *)']) {
      const spot = page.locator(place).first();
      const before = await spot.innerHTML();
      await spot.evaluate((element) => {
        element.textContent = 'Donaudampfschiff'.repeat(5);
        (element as HTMLElement).style.overflowWrap = 'normal';
      });
      expect((await overflowing(page)).join(), place).toContain('Donaudampfschiff');
      await spot.evaluate((element, html) => {
        element.innerHTML = html;
        element.removeAttribute('style');
      }, before);
      expect(await overflowing(page), `after ${place}`).toEqual([]);
    }
  });
}
