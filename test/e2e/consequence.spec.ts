/** A wrong answer's game, from the question to its replay and back. */
import { generateQuestion } from '#shared/protocols/paxos/questions/generate.ts';
import { expect, test } from './fixtures.ts';
import { look } from './support/look.ts';

/** A value of `Math.random` for which practice asks to adopt a reported time, and the option that ignores the report. */
function adoption() {
  for (let chance = 1 / 256; ; chance += 1 / 256) {
    const { explanation } = generateQuestion('choosing', `v2:${chance}`, 2);
    const [option] = Object.entries(explanation.misconceptions).find(([, belief]) => belief === 'own-value') ?? [];
    if (option !== undefined && explanation.reason.code === 'highest-report') return { chance, option };
  }
}

test.use({ viewport: { width: 390, height: 664 } });

test('a wrong answer’s game opens as a replay, and Back returns to the question as it was', async ({ page }) => {
  const { chance, option } = adoption();
  await page.addInitScript((value) => (Math.random = () => value), chance);
  const files: string[] = [];
  page.on('request', (request) => files.push(request.url()));
  const hasSearch = () => files.some((url) => /\/consequence-/.test(url));
  await page.goto('/practice?concept=choosing');
  await expect(page.locator('[data-option]').first()).toBeVisible();
  expect(hasSearch()).toBe(false);

  await page.locator(`[data-option="${option}"]`).click();
  await expect(page.getByText(/was already chosen under #\d+\. You .* was chosen too/)).toBeVisible();
  await expect(page.getByRole('table')).toContainText('Your answer');
  expect(hasSearch()).toBe(true);
  await look(page, 'consequence', 'phone');

  const replay = page.getByRole('button', { name: 'Replay this game' });
  const dialog = page.getByRole('dialog');
  for (const leave of [() => page.goBack(), () => page.keyboard.press('Escape')]) {
    await replay.focus();
    await page.keyboard.press('Enter');
    const timeline = dialog.getByRole('slider');
    const opening = await timeline.getAttribute('aria-valuenow');
    await page.keyboard.press('End');
    await expect(timeline).not.toHaveAttribute('aria-valuenow', opening ?? '');
    await leave();
    await expect(dialog).toHaveCount(0);
    await expect(replay).toBeFocused();
    await expect(page.locator('[data-option].picked')).toHaveAttribute('data-option', option);
    await expect(page.getByRole('table')).toBeInViewport({ ratio: 1 });
  }
  await page.getByRole('button', { name: 'Next question' }).click();
  await expect(page.getByText('Question 2 of 5')).toBeVisible();
});
