/** The replay of a whole meeting, from the demonstration to a debrief on the projector. */
import { expect, test } from './fixtures.ts';
import { change, lookAround, LOOKS } from './support/look.ts';
import { picture } from './support/picture.ts';

test.use({ locale: 'en-US', colorScheme: 'light', viewport: { width: 1280, height: 840 }, deviceScaleFactor: 1.5 });

test('a newcomer replays the demonstration’s meeting, finds a student’s mistakes and gives a debrief @picture @ci', async ({
  page,
}) => {
  await page.goto('/');
  await page.getByRole('button', { name: 'See a live dashboard' }).click();
  await expect(page.getByRole('listitem', { name: 'Room 3' })).toContainText(/were (both|all) chosen/);
  const dashboard = page.url();
  const moments = page.getByRole('region', { name: 'Worth showing' });
  const game = page.getByRole('region', { name: /^Room \d, battle/ });

  await test.step('a moment is included while the meeting is on, and the projector shows it without names', async () => {
    await page.goto(`${dashboard}?tab=meetings&meeting=3`);
    await moments.getByRole('checkbox').first().check();
    await expect(moments).toContainText('The debrief is next: 1 moment');
    await page.getByRole('tab', { name: 'Teach' }).click();
    const agenda = page.getByRole('region', { name: 'Agenda' });
    await expect(agenda).toContainText('Debrief');
    const wall = await page.context().newPage();
    await wall.goto(`${dashboard}/wall`);
    await page.bringToFront();
    const show = agenda.getByRole('button', { name: /Show what happened/ });
    await expect(async () => {
      if (await show.isHidden()) await page.keyboard.press('PageDown');
      await expect(show).toBeVisible({ timeout: 8000 });
    }).toPass();
    await show.click();
    await expect(wall.getByRole('heading', { name: /^As played: Agreement broken/ })).toBeVisible();
    await expect(wall.getByRole('heading', { name: /^Put right:/ })).toBeVisible();
    await expect(wall.locator('.space-time').first()).toContainText('general 1');
    await wall.close();
  });

  await test.step('ending the demonstration’s meeting opens its replay, at the move that broke a game', async () => {
    await page.getByRole('button', { name: 'End, and replay the meeting' }).click();
    await expect(page.getByText(/^Agreement broke in \d+ of \d+ battles$/)).toBeVisible();
    await expect(game).toContainText('Agreement broken');
    await expect(game.locator('.label.breach')).toBeVisible();
    await picture('recap', page);
    await lookAround(page, 'recap');
    await change(page, LOOKS[0]);
  });

  await test.step('a mistake can be included in a debrief, but an officer’s prepare can’t', async () => {
    const include = game.getByRole('checkbox', { name: /this move/ });
    await expect(include).toBeVisible();
    await game.getByRole('button', { name: 'First move' }).click();
    await expect(async () => {
      await game.getByRole('button', { name: 'Next move' }).click();
      await expect(game.locator('.told')).toContainText(/asks .* to promise #/, { timeout: 500 });
    }).toPass();
    await expect(include).toBeHidden();
  });

  await test.step('one student’s mistakes are listed, and hiding names removes theirs', async () => {
    await page.reload();
    const row = await moments.getByRole('listitem').first().innerText();
    const [, name] = /\n(\S+) · Room/.exec(row);
    const students = page.getByRole('combobox', { name: 'Whose mistakes to show' });
    await students.selectOption({ label: await students.getByText(`${name}: `).innerText() });
    await expect(
      page.getByRole('heading', { name: new RegExp(`^${name}: \\d+ mistakes?( and \\d+ slow moves?)? in the games$`) }),
    ).toBeVisible();
    await page.getByRole('button', { name: 'Hide names' }).click();
    await expect(game.locator('.space-time')).toContainText('general 1');
    await expect(page.getByRole('tabpanel')).not.toContainText(name);
    await page.getByRole('button', { name: 'Hide outcomes' }).click();
    await expect(page.getByRole('tabpanel')).not.toContainText(/broke|\d chosen/i);
  });
});
