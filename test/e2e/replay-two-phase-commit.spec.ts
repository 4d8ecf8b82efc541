import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from './fixtures.ts';
import { lookAround } from './table/look.ts';

const file = (name: string) => ({
  name: `${path.basename(name)}.jsonl`,
  mimeType: 'application/jsonl',
  buffer: readFileSync(path.join(import.meta.dirname, `../../examples/${name}.jsonl`)),
});

test('records of both protocols are judged together, and a blocked game is replayed and stored', async ({ page }) => {
  await page.goto('/judge');
  await page.setInputFiles('input[type=file]', [file('two-phase-commit/blocked-after-commit'), file('story-stubborn')]);
  await expect(page.getByRole('article').last()).toContainText('two different times were chosen');
  const blocked = page.getByRole('article').first();
  await expect(blocked).toContainText('Two-phase commit');
  await blocked.getByRole('button', { name: /Replay/ }).click();

  await expect(page.getByRole('slider').last()).toBeVisible();
  await page.getByRole('button', { name: 'Decision', exact: true }).click();
  await expect(page).toHaveURL(/at=\d+/);
  await page.keyboard.press('End');
  await expect(page.getByRole('group', { name: 'Space-time diagram' })).toHaveAccessibleDescription(
    /In doubt: general 2/,
  );
  await expect(page.getByText(/Two-phase commit blocks when/)).toBeVisible();

  await page.getByRole('button', { name: 'Export diagram' }).click();
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Vector (SVG)' }).click();
  expect(readFileSync(await (await saved).path(), 'utf8')).toContain('decision: commit');
  await page.keyboard.press('Escape');

  await page.getByRole('radio', { name: 'general 2' }).check({ force: true });
  await expect(page.getByText('decision: commit')).toHaveCount(0);
  await page.getByRole('radio').first().check({ force: true });
  await lookAround(page, 'replay-two-phase-commit');

  await page.goto('/replay');
  await expect(page.getByRole('link', { name: /blocked-after-commit/ }).first()).toBeVisible();
});
