import { expect, test } from './fixtures.ts';

test.use({ locale: 'en-US', viewport: { width: 390, height: 664 }, reducedMotion: 'reduce' });

test('a design of Raft falls, is repaired, and passes both tests', async ({ page }) => {
  async function press(...names) {
    for (const name of names) await page.getByRole('button', { name }).click();
  }
  await page.goto('/course/raft-workshop');
  await press('Vote for');
  for (const choice of 'once up-to-date 2 2 any refuse term conflict matching disk'.split(' '))
    await page.locator(`[data-choice="${choice}"]`).click();
  await press('Face the red army', 'Skip to the result');
  await expect(page.getByText('by counting its copies')).toBeVisible();
  await press('Repair the plan', 'Hint', 'Face the red army');
  await expect(page.getByRole('progressbar')).toBeVisible();
  await press('Now cut off a general', 'Skip to the result', 'Take the victory');
  await expect(page.getByText('You have built Raft, line for line.')).toBeVisible();
});
