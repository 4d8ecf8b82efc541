import { expect, test } from './fixtures.ts';
import { look } from './support/look.ts';

test.use({ locale: 'en-US', viewport: { width: 390, height: 664 }, reducedMotion: 'reduce' });

test('the Figure 8 puzzle is solved without scrolling and repaired, and the Raft paper’s figure can be viewed @ci', async ({
  page,
}) => {
  const press = (name) => page.getByRole('button', { name, exact: true }).click();
  await page.goto('/puzzles/figure-8');
  for (const name of ['How we got here', 'Skip to the result', 'Attack this plan']) await press(name);
  for (const id of ['vAB3', 'aAB3-1', 'tC', 'vCB4', 'aCB4-1']) {
    await page.locator(`[data-move=${id}]`).waitFor();
    for (const part of await page.locator('[data-move], [data-server]').all())
      await expect(part).toBeInViewport({ ratio: 0.99 });
    await page.locator(`[data-move=${id}]`).click();
  }
  await expect(page.getByText('The armies part at step 1').first()).toBeVisible();
  await press('Repair the plan');
  await page.locator('[data-choice=figure-8]').click();
  await press('No');
  await expect(page.getByText('You predicted it!')).toBeVisible();
  // The board gives way to the summary, so that a laptop never scrolls the goal under the header.
  await page.setViewportSize({ width: 1280, height: 680 });
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollHeight - innerHeight)).toBeLessThan(2);
  await page.getByRole('link', { name: /^Next/ }).click();
  await expect(page.getByRole('heading', { name: 'Erase Mill' })).toBeVisible();
  await page.goto('/course/raft-paper');
  await press('(d)');
  await expect(page.locator('[data-server]', { hasText: 'S1' })).toContainText('term 3');
});

test('a Raft puzzle’s prediction and the five-server explanation after a repair both work by keyboard', async ({
  page,
}) => {
  async function press(...names) {
    for (const name of names) await page.getByRole('button', { name }).press('Enter');
  }
  async function repair(id, moves) {
    await page.goto(`/puzzles/${id}`);
    for (const move of moves.split(' ')) await page.locator(`[data-move=${move}]`).click();
    await press('Repair the plan');
    await page.locator(`[data-choice=${id}]`).click();
  }
  await repair('empty-handed', 'tC vCB2 oC aCB2-1');
  await press('General A', 'General B');
  await look(page, 'raft-prediction', 'phone');
  await press('My answer: A and B');
  await expect(page.getByText('You predicted it!')).toBeVisible();
  await repair('longest-log', 'tA vAB3 aAB3-1');
  await press(/^1$/, 'Continue', 'General E', 'General A', 'Continue', 'General C', 'Send Lake', 'Back up');
  await look(page, 'raft-completeness', 'phone');
  await expect(page.getByRole('link', { name: 'Next: A late copy' })).toBeInViewport();
});

test('on a phone, an append is large enough to read, with its heading clear of the previous entry’s box', async ({
  page,
}) => {
  await page.goto('/puzzles/late-copy');
  async function expectHeading(move, title) {
    const letter = page.locator(`[data-move=${move}]`);
    const heading = letter.locator('.head').getByText(title);
    const head = await letter.locator('.head').boundingBox();
    const box = await letter.locator('.previous').boundingBox();
    expect((await heading.boundingBox()).width).toBeGreaterThan(20);
    expect((await letter.boundingBox()).width).toBeGreaterThan(100);
    const size = await heading.evaluate((text) => parseFloat(getComputedStyle(text).fontSize));
    expect(size).toBeGreaterThanOrEqual(12);
    expect(box.y - head.y - head.height).toBeGreaterThanOrEqual(2);
  }
  await expectHeading('aAC1-2', 'Append');
  for (const move of ['aAB1-1', 'tC']) await page.locator(`[data-move=${move}]`).click();
  await expectHeading('aAB1-2', 'step 2');
  await expect(page.locator('[data-move=aAB1-2] .entries')).toContainText('term 1');
});

test.describe('in Chinese', () => {
  test.use({ locale: 'zh-CN' });

  test('the labels of roles, log entries and letters are tall enough not to clip their characters', async ({
    page,
  }) => {
    await page.goto('/puzzles/late-copy');
    await page.locator('.leader').waitFor();
    const cramped = await page.locator('.leader, .entry > *').evaluateAll((labels) =>
      labels.flatMap((label) => {
        const { lineHeight, fontSize } = getComputedStyle(label);
        return parseFloat(lineHeight) < 1.19 * parseFloat(fontSize) ? [label.textContent] : [];
      }),
    );
    expect(cramped).toEqual([]);
    const spills = await page
      .locator('.letter > :last-child')
      .evaluateAll((lines) =>
        lines.map((line) => line.getBoundingClientRect().bottom - line.parentElement.getBoundingClientRect().bottom),
      );
    expect(Math.max(...spills)).toBeLessThan(1);
  });
});
