import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from '@playwright/test';
import { expect, test } from './fixtures.ts';
import { DAMAGED } from './records.ts';
import { fromMenu } from './support/replay.ts';

const example = (name: string) => readFileSync(path.join(import.meta.dirname, `../../examples/${name}.jsonl`), 'utf8');
const file = (name: string, text: string) => ({ name, mimeType: 'application/jsonl', buffer: Buffer.from(text) });

async function drop(page: Page, name: string): Promise<void> {
  await page.goto('/replay');
  await page.setInputFiles('input[type=file]', file(`${name}.jsonl`, example(name)));
  await page.locator('li.game a').first().click();
  await expect(page.getByRole('slider').last()).toBeVisible();
}

test('an uploaded record is still listed after a reload, and a damaged one gets an error and is not kept @ci', async ({
  page,
}) => {
  await page.goto('/replay');
  await page.setInputFiles('input[type=file]', [
    file('crossing.jsonl', example('story-crossing')),
    file('cut.jsonl', DAMAGED),
  ]);
  await expect(page.getByText('line 3').first()).toBeVisible();
  await page.reload();
  await expect(page.getByText('crossing.jsonl')).toBeVisible();
  await expect(page.getByText('cut.jsonl')).toHaveCount(0);
});

test('the keyboard scrubs, the URL keeps the position, and “View as” hides what a seat didn’t see @journey', async ({
  page,
}) => {
  await drop(page, 'story-stubborn');
  await page.keyboard.press('End');
  await expect(page.getByText('Move 24 of 24')).toBeVisible();
  await page.keyboard.press('ArrowLeft');
  await expect(page.getByText('Move 23 of 24')).toBeVisible();
  await expect(page).toHaveURL(/at=56/);
  await page.reload();
  await expect(page.getByText('Move 23 of 24')).toBeVisible();
  await page.getByLabel('View as').selectOption('A3');
  await expect(page).toHaveURL(/as=A3/);
  await expect(page.getByRole('button', { name: 'Diagram' })).toHaveCount(0);
  await expect(page.getByText('06:00')).toHaveCount(0);
});

test('the move list leads to an officer’s wrong proposal, one press corrects it, and another plays on live @journey', async ({
  page,
}) => {
  await drop(page, 'story-stubborn');
  await page.keyboard.press('Home');
  await page.getByRole('button', { name: /^Officer 1 proposes #3/ }).click();
  await expect(page.getByText('Move 20 of 24')).toBeVisible();
  await page.keyboard.press('ArrowDown');
  await expect(page.getByRole('button', { name: /^General 1 accepts #3/ })).toBeFocused();
  await page.keyboard.press('ArrowUp');
  await page.getByRole('button', { name: /^What if officer 1 had proposed/ }).click();
  await expect(page.locator('.result')).toContainText('Consensus reached: 07:00.');
  await page.getByRole('button', { name: /^General 1 accepts #3/ }).click();
  await expect(page).toHaveURL(/at=52&line=1/);
  await page.reload();
  await expect(page.locator('.caption')).toContainText(/General 1 accepts #3.07:00/);
  await fromMenu(page, 'Play live from here');
  await page.getByRole('dialog').getByText('officer 1').click();
  await page.getByRole('button', { name: 'Play on as officer 1' }).click();
  await expect(page.getByRole('heading', { name: 'Officer 1', level: 1 })).toBeVisible();
  await expect(page.getByText('The game is paused.')).toHaveCount(0);
  await expect(page).not.toHaveTitle(/Room/);
});

test('the diagram is saved as a drawing, an image and a text @ci', async ({ page }) => {
  await drop(page, 'story-crossing');
  await page.getByRole('button', { name: 'Diagram' }).click();
  await page.getByRole('button', { name: 'Filter and export' }).click();
  const files: string[] = [];
  const saved = async (button: string): Promise<Buffer> => {
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: button, exact: true }).click(),
    ]);
    files.push(download.suggestedFilename());
    return readFileSync(await download.path());
  };
  const formats = page.locator('[popover]:popover-open button');
  await expect(formats.first()).toBeVisible();
  const names = await formats.allTextContents();
  const svg = await saved(names[0] ?? '');
  const png = await saved(names[1] ?? '');
  const mermaid = await saved(names[2] ?? '');
  expect(files).toEqual(['Paxos_3_armies.svg', 'Paxos_3_armies.png', 'Paxos_3_armies.mmd']);
  expect(svg.toString('utf8')).toContain('<svg');
  expect(png.subarray(1, 4).toString('latin1')).toBe('PNG');
  expect(png.length).toBeGreaterThan(20_000);
  expect(mermaid.toString('utf8')).toMatch(/^sequenceDiagram/m);
});
