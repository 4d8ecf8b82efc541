/** The replay's layouts: nothing is clipped at any moment, and a phone reaches everything in one press. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { playBattle } from '../../tools/bench/support/battle-table.ts';
import { RECORD_FORMAT } from '#shared/engine/game/header.ts';
import { writeRecord } from '#shared/engine/game/record.ts';
import { randomGame } from '../support/random-game.ts';
import { expect, test } from './fixtures.ts';
import { clippedAtEachMove } from './support/clipped.ts';
import { LAPTOP, look } from './support/look.ts';
import { picture } from './support/picture.ts';

const PHONE = { width: 390, height: 664 };
const SIZES = [{ width: 360, height: 640 }, PHONE, { width: 844, height: 390 }, { width: 768, height: 1024 }, LAPTOP];

test.use({ viewport: PHONE, locale: 'en-US', colorScheme: 'light', hasTouch: true, reducedMotion: 'reduce' });

const exampleText = (name: string) => readFileSync(new URL(`../../examples/${name}.jsonl`, import.meta.url), 'utf8');

/** Three impatient officers, whose old letters the red army holds. */
const longBattle = async () =>
  writeRecord(await playBattle({ seed: 'long', seats: ['P1', 'P2', 'P3', 'A1', 'A2'], sets: true, patience: 6000 }));

function sloppyGame(armies: number): string {
  const { header, events } = randomGame(7, { armies, slips: 0.12, length: 160 });
  return writeRecord({ header: { format: RECORD_FORMAT, ...header }, events });
}

async function open(page: Page, text: string): Promise<void> {
  await page.goto('/replay');
  await page.setInputFiles('input[type=file]', {
    name: 'game.jsonl',
    mimeType: 'text/plain',
    buffer: Buffer.from(text),
  });
  await page.locator('li.game a').first().click();
  await expect(page.getByRole('slider')).toBeVisible();
}

const tab = (page: Page, name: string) => page.locator('.tabs').getByRole('button', { name, exact: true });

async function swipe(page: Page, from: number, to: number): Promise<void> {
  const touches = await page.context().newCDPSession(page);
  const touch = (type, x?: number) =>
    touches.send('Input.dispatchTouchEvent', { type, touchPoints: x === undefined ? [] : [{ x, y: 150 }] });
  await touch('touchStart', from);
  for (const part of [0.3, 0.6, 1]) await touch('touchMove', from + part * (to - from));
  await touch('touchEnd');
}

test('on a phone, the table stays above the moves, the questions and the letters @picture @ci', async ({ page }) => {
  await page.goto('/replay/story-stubborn');
  await expect(page.getByText('Move 20 of 24')).toBeAttached();
  const position = ['.notebooks', '[data-round="1"]', '[data-round="3"]', '.caption', '.timeline'];
  for (const part of [...position, '.result', '.question', '.moves [aria-current]', '.controls', '.tabs'])
    await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
  expect(await page.evaluate(() => document.documentElement.scrollHeight - innerHeight)).toBe(0);
  await expect(page.locator('.notebooks .accepted td')).toHaveText([/#1 06:00/, /#2 07:00/, /#2 07:00/]);
  await expect(page.locator('.tabs button')).toHaveText(['Moves', 'What if?', 'Letters', 'Diagram']);
  await picture('replay-phone', page);

  await swipe(page, 300, 120);
  await expect(page.getByText('Move 21 of 24')).toBeAttached();
  await swipe(page, 120, 300);
  await expect(page.getByText('Move 20 of 24')).toBeAttached();

  for (const [name, ...sights] of [
    ['Letters', 'li .slip >> nth=0', ...position],
    ['Moves', '.moves [aria-current]', ...position],
    ['Diagram', '.diagram svg >> nth=0'],
    ['What if?', '.question >> nth=2', ...position],
  ]) {
    await tab(page, name).tap();
    for (const sight of sights) await expect(page.locator(sight)).toBeInViewport({ ratio: 0.99 });
    await look(page, `replay-${name.toLowerCase().replaceAll(/\W/g, '')}`, 'phone');
  }
  await page.locator('.question').first().tap();
  await expect(page.locator('.result')).toContainText('Consensus reached: 07:00.');
  for (const part of ['.rounds', '.moves [aria-current]', '.tabs'])
    await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
  await look(page, 'replay-answer', 'phone');

  await page.getByRole('button', { name: 'Back to the game as played' }).tap();
  await tab(page, 'Letters').tap();
  await page.locator('li .slip').first().tap();
  await expect(page.locator('.question')).toHaveCount(3);
  await page.getByRole('button', { name: 'Another move…' }).tap();
  await page.getByRole('button', { name: 'Lose' }).first().tap();
  await expect(page.locator('.result')).toContainText('No result yet.');
  await expect(page.locator('.rounds')).toBeInViewport();
  await look(page, 'replay-unfinished', 'phone');
  await page.getByRole('button', { name: 'Let correct players finish' }).tap();
  await expect(page.locator('.result')).toContainText(/Agreement broken|Consensus reached/);
  await expect(page.locator('.rounds')).toBeInViewport();
});

test('on a short phone, the question, the controls and the tabs fit the screen', async ({ page }) => {
  await page.goto('/replay/story-stubborn');
  for (const size of [
    { width: 375, height: 548 },
    { width: 320, height: 568 },
  ]) {
    await page.setViewportSize(size);
    for (const [state, button] of [
      ['question', '.question'],
      ['answer', '.choices button'],
    ]) {
      for (const part of [button, '.result', '.caption', '.notebooks', '.controls', '.tabs'])
        await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
      const { y, height } = await page.locator(button).boundingBox();
      expect(y + height).toBeLessThanOrEqual((await page.locator('.side').first().boundingBox()).y + 1);
      await look(page, `replay-short-${state}`, `${size.width}`);
      await page.locator(button).tap();
    }
    await tab(page, 'What if?').tap();
    for (const part of ['.question >> nth=2', '.tabs'])
      await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
    await look(page, 'replay-short-questions', `${size.width}`);
    await tab(page, 'Moves').tap();
  }
});

test('once the page is zoomed in, a sideways drag pans it and leaves the move alone', async ({ browser }) => {
  const context = await browser.newContext({ viewport: PHONE, locale: 'en-US', hasTouch: true, isMobile: true });
  const page = await context.newPage();
  await page.goto('/replay/story-stubborn');
  await expect(page.locator('.rounds')).toBeVisible();
  const devtools = await context.newCDPSession(page);
  await devtools.send('Emulation.setPageScaleFactor', { pageScaleFactor: 2 });
  await swipe(page, 180, 40);
  await expect.poll(() => page.evaluate(() => visualViewport.offsetLeft)).toBeGreaterThan(20);
  await expect(page.getByText('Move 20 of 24')).toBeAttached();
  await context.close();
});

test('with seven armies, every notebook can be reached on a phone', async ({ page }) => {
  await open(page, sloppyGame(7));
  await expect(page.locator('.notebooks .accepted td')).toHaveCount(7);
  await expect(page.locator('.notebooks .accepted td').last()).toBeInViewport({ ratio: 0.99 });
});

test('a board that is wider than a phone scrolls sideways, and leaves the move alone @ci', async ({ page }) => {
  const header = { format: RECORD_FORMAT, id: 'seven', armies: 7, acceptRule: 'textbook', tent: 'separate' };
  const letter = { id: 'L1', from: 'P1', to: 'P7', kind: 'announce', value: '06:00' };
  const events = [{ seq: 1, at: 0, type: 'sent', letter }];
  await open(page, writeRecord({ header: { ...header, letters: 'announcements' }, events }));
  const slider = page.getByRole('slider');
  const move = await slider.inputValue();
  await swipe(page, 340, 40);
  await expect(page.locator('[data-seat=P7]')).toBeInViewport({ ratio: 0.9 });
  await expect(slider).toHaveValue(move);
});

test('the diagram opens on the whole game, and no label is cut at any move, zoomed in or not @ci', async ({ page }) => {
  await open(page, exampleText('story-stubborn'));
  for (const size of [PHONE, LAPTOP]) {
    await page.setViewportSize(size);
    await expect(page.locator('.tabs')).toHaveCount(size === PHONE ? 1 : 0);
    await page.getByRole('button', { name: 'Diagram', exact: true }).click();
    for (const words of ['prepare #1', '06:00 chosen'])
      await expect(page.locator('.diagram .label', { hasText: words })).toBeInViewport({ ratio: 0.9 });
    expect.soft(await clippedAtEachMove(page), `${size.width} px`).toEqual([]);
    await page.getByRole('button', { name: 'Zoom in' }).click();
    expect.soft(await clippedAtEachMove(page), `${size.width} px, zoomed in`).toEqual([]);
    await page.getByRole('button', { name: 'Whole game' }).click();
  }
});

test('a replay’s URL opens the same move and the same what-if moves in a friend’s browser @ci', async ({
  page,
  browser,
}) => {
  await open(page, exampleText('story-stubborn').replace(/"id":"[^"]+"/, '"id":"ours"'));
  await tab(page, 'What if?').tap();
  await page.locator('.question').first().tap();
  await page.getByRole('button', { name: 'Next move' }).tap();
  await expect(page).toHaveURL(/\/replay\/ours\?at=52&line=1#copy-/);

  const friend = await (await browser.newContext({ locale: 'en-US' })).newPage();
  await friend.goto(page.url());
  for (const part of ['.result h2', '.caption'])
    await expect(friend.locator(part)).toHaveText(await page.locator(part).textContent());
  await friend.context().close();
});

test('the diagram keeps the current move in view when switching between the Diagram and Both views @ci', async ({
  page,
}) => {
  await page.setViewportSize(LAPTOP);
  await open(page, await longBattle());
  await page.getByRole('slider').fill('26');
  await page.getByRole('button', { name: 'Diagram', exact: true }).click();
  await page.getByRole('button', { name: 'Zoom in' }).click();
  for (const name of ['Diagram', 'Both', 'Diagram', 'Both']) {
    await page.getByRole('button', { name, exact: true }).click();
    await expect(page.locator('.diagram .cursor')).toBeInViewport();
  }
  await look(page, 'replay-both', 'laptop');
});

test('the board clips nothing beside the diagram', async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  await open(page, await longBattle());
  await page.getByRole('button', { name: 'Both' }).click();
  expect(await clippedAtEachMove(page)).toEqual([]);
});

test('an embedded board clips nothing on a phone, or with the projector’s large type', async ({ page }) => {
  await open(page, await longBattle());
  await page.waitForURL(/#copy-/);
  await page.goto(`/embed#${page.url().split('#copy-')[1]}`);
  await expect(page.getByRole('slider')).toBeVisible();
  expect.soft(await clippedAtEachMove(page), 'phone').toEqual([]);
  await page.setViewportSize({ width: 760, height: 720 });
  await page.locator('.player').evaluate(({ style }) => (style.cssText = '--text-1: 17px; --text-2: 20px'));
  expect.soft(await clippedAtEachMove(page), 'large type').toEqual([]);
});

for (const [name, text] of [
  ['a battle', longBattle],
  ['a game full of mistakes', () => sloppyGame(3)],
  ['a game of five armies', () => sloppyGame(5)],
  ['two-phase commit', () => exampleText('two-phase-commit/ask-a-neighbour')],
] as const)
  test(`no time, letter or row is clipped or covered at any move of ${name}, from any seat`, async ({ page }) => {
    test.slow();
    await open(page, await text());
    const seats = await page
      .locator('.result select option[value]')
      .evaluateAll((options) => options.map(({ value }) => value).filter((value) => /^(all|[AP]\d)$/.test(value)));
    for (const size of SIZES) {
      await page.setViewportSize(size);
      for (const seat of seats) {
        await page.getByLabel('View as').selectOption(seat, { force: true });
        const views = await page.locator('.tabs button', { hasText: /Board|Moves/ }).all();
        for (const view of views.length > 0 ? views : [null]) {
          await view?.click();
          expect.soft(await clippedAtEachMove(page), `${size.width} px, as ${seat}`).toEqual([]);
        }
      }
    }
  });
