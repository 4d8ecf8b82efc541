/** An instructor edits the gradebook in a browser while a colleague changes it. */
import { newToken } from '#server/system/random-ids.ts';
import { expect, test } from './fixtures.ts';
import { besideDesk, instructorAt } from './support/class.ts';
import { look } from './support/look.ts';

test('neither a stale dialog nor a merge discards what a colleague entered', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const instructor = await instructorAt(page);
  const adjust = (record: string, adjustment: object) =>
    besideDesk(page, (desk) =>
      desk.request('records', { command: { type: 'adjust', record, columns: ['homework_1'], adjustment } }),
    );
  await besideDesk(page, async (desk) => {
    const task = { kind: 'questions', concepts: ['promising'], count: 3 } as const;
    await desk.request('roster', { names: ['Leo Diaz'], only: false });
    await desk.teach({ type: 'assign', task, title: null, until: Date.now() + 86_400_000 });
    await desk.request('beginWorksheet', { code: instructor.code, assignment: 1, name: 'Leo D', token: newToken() });
  });
  await instructor.tab('Marks');
  await page.getByRole('button', { name: 'Not begun' }).click();
  await page.getByText('Change or excuse').click();
  const override = page.getByLabel(/^Override.*Understanding/);
  await override.fill('70');
  await adjust('r1', { understanding: 85, note: 'Regraded' });
  await expect(page.getByLabel('Note', { exact: true })).toHaveValue('Regraded');
  await override.press('Enter');
  await expect(page.getByText('Understanding set to 85', { exact: true })).toBeInViewport();
  await look(page, 'cell-conflict', 'phone');
  await override.press('Enter');
  await expect(page.getByRole('gridcell', { name: /^70 .*note/ })).toBeVisible();

  await adjust('rp1', { understanding: 90, participation: 40 });
  await page.getByRole('button', { name: /^Leo D not on/ }).click();
  await page.getByLabel(/^Another record/).selectOption({ label: 'Leo Diaz' });
  await expect(page.getByText(/the override of 70 will count, and 90 won’t/)).toBeVisible();
  await look(page, 'merge-clash', 'phone');
  await instructor.button(/^Merge$/).click();
  await expect(page.getByText(/^Merged\./)).toBeVisible();
});
