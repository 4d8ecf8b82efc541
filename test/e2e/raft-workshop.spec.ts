import { expect, test } from './fixtures.ts';
import { look } from './support/look.ts';

test.use({ locale: 'en-US', viewport: { width: 390, height: 664 }, reducedMotion: 'reduce' });

test('Raft’s course pages link on to puzzles, and a workshop design fails, is repaired, and passes both tests', async ({
  page,
}) => {
  async function press(...names) {
    for (const name of names) await page.getByRole('button', { name }).click();
  }
  async function play(moves: string) {
    for (const move of moves.split(' ')) await page.locator(`[data-move=${move}]`).press('Enter');
  }
  const next = page.getByRole('link', { name: /^Next/ });
  await page.goto('/course/log-repair');
  await play('aAC3-3 aAC3-4 aAC3-5');
  await press('Continue');
  await play('aAB3-5');
  await look(page, 'raft-log-repair', 'phone');
  await play('aAB3-4 aAB3-5');
  await expect(next).toHaveAttribute('href', '/puzzles/empty-handed');
  await page.goto('/course/split-vote');
  await play('tA tB tC');
  await press('Continue');
  await page.getByRole('slider').first().press('Home');
  await press('Start the timers');
  await look(page, 'raft-split-vote', 'phone');
  await press('Continue', 'Let dice');
  await expect(next).toHaveAttribute('href', '/puzzles/march-at-once');
  await page.goto('/course/raft-workshop');
  await press('Vote for');
  for (const choice of 'once up-to-date 2 2 any refuse term conflict'.split(' '))
    await page.locator(`[data-choice="${choice}"]`).click();
  await press('Face the red army');
  await expect(page.getByText('which a rival could still replace')).toBeVisible();
  await press('Repair the plan', 'Hint', 'Face the red army');
  await expect(page.getByRole('progressbar')).toBeVisible();
  await press('Now cut off a general', 'Skip to the result', 'Take the victory');
  await expect(page.getByText('You have built Raft')).toBeVisible();
  await expect(page.getByRole('link', { name: 'Program it in the lab' })).toBeInViewport({ ratio: 1 });
});
