/** The first screen of each lesson: its page, where the way in is in sight, and its table, with little on it. */
import { ALL_LESSONS, LADDER } from '../support/built-in-lessons.ts';
import { isAcceptor } from '../../shared/game/seats.ts';
import { expect, test } from './fixtures.ts';
import { inSight, isWhollyInSight } from './table/in-sight.ts';
import { change, LAPTOP, NARROW } from './table/look.ts';
import { sampleOf } from './table/sample.ts';

const PHONE = { width: 390, height: 844 };
const SMALL = { width: 360, height: 640 };
const LOCALES = ['en-US', 'zh-CN'] as const;
/** On the first screen of a table. */
const MOST = { 'en-US': 45, 'zh-CN': 90, controls: 8 } as const;

/** A sample of Paxos's lessons, and all of the others. */
const LESSONS = [...sampleOf(LADDER), ...ALL_LESSONS.filter(({ protocol }) => protocol !== undefined)];

test.use({ ...NARROW, viewport: PHONE });

test('the way into each lesson is in sight, and so is the way into the course on the home page', async ({ page }) => {
  for (const path of ['/', ...LESSONS.map(({ id }) => `/lessons/${id}`)]) {
    await page.goto(path);
    const start = page.getByRole(path === '/' ? 'link' : 'button', {
      name: /^(Start|开始|Start the course|开始学习)$/,
    });
    await expect(start).toBeVisible();
    // What fits the small phone fits a larger one. The language changes once for all sizes.
    for (const locale of LOCALES) {
      for (const viewport of [SMALL, LAPTOP]) {
        await change(page, { ...NARROW, viewport, locale });
        expect.soft(await isWhollyInSight(start), `${path}, ${viewport.width} px, ${locale}`).toBe(true);
      }
    }
  }
});

test('the table of each lesson begins with few words and few controls', async ({ page }) => {
  // The red army's table fills by itself, as messengers set out.
  for (const { id } of LESSONS.filter(({ seats }) => seats[0] !== 'red')) {
    await page.goto(`/lessons/${id}`);
    await page.getByRole('button', { name: /^(Start|开始)$/ }).click();
    await page.waitForURL(/\/room\//);
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
    for (const locale of LOCALES) {
      await change(page, { ...NARROW, viewport: PHONE, locale });
      const { words, controls, text } = await inSight(page);
      const state = `${id}, ${locale}: ${words} words, ${controls} controls: ${text}`;
      expect.soft(words, state).toBeLessThanOrEqual(MOST[locale]);
      expect.soft(controls, state).toBeLessThanOrEqual(MOST.controls);
    }
  }
});

test('a letter, the notebook, the reply and the seal fit one screen', async ({ page }) => {
  const lesson = LADDER.find(({ seats }) => seats.some(isAcceptor));
  await page.goto(`/lessons/${lesson?.id}`);
  const roles = page.getByRole('combobox');
  if (lesson?.seats.length !== 1) await roles.selectOption(lesson?.seats.find(isAcceptor) ?? null);
  await page.getByRole('button', { name: /^(Start|开始)$/ }).click();
  await page
    .getByRole('button', { name: /^(Open the letter|拆开)/ })
    .last()
    .click();
  const parts = [
    page.getByRole('article'),
    page.getByRole('region', { name: /^(Your notebook|你的记录本)$/ }),
    page.getByRole('radiogroup'),
    page.getByRole('button', { name: /^(Seal and reply|盖印，交给通信兵)$/ }),
  ];
  for (const locale of LOCALES) {
    await change(page, { ...NARROW, viewport: PHONE, locale });
    await page.evaluate(() => {
      window.scrollTo(0, 0);
    });
    for (const part of parts) expect(await isWhollyInSight(part), `${String(part)}, ${locale}`).toBe(true);
    await change(page, { ...NARROW, viewport: SMALL, locale });
    const beyond = await page.evaluate(() => document.documentElement.scrollHeight - window.innerHeight);
    expect(beyond, `${locale}: one sweep shows the rest`).toBeLessThanOrEqual(SMALL.height / 2);
  }
});
