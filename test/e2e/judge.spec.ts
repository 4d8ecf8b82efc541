import { expect, test } from './fixtures.ts';
import { DAMAGED, FATAL, SOUND } from './records.ts';

const file = (name: string, text: string) => ({ name, mimeType: 'application/jsonl', buffer: Buffer.from(text) });

test('a record dropped on the page gets one card with its verdict @ci', async ({ page }) => {
  await page.goto('/judge');
  const carried = await page.evaluateHandle((text) => {
    const data = new DataTransfer();
    data.items.add(new File([text], 'fatal.jsonl'));
    return data;
  }, FATAL);
  await page.dispatchEvent('h1', 'drop', { dataTransfer: carried });
  await expect(page.getByRole('listitem')).toContainText(/Agreement broken: .* were both chosen.*fatal.jsonl/s);
  await expect(page.getByRole('link', { name: 'Replay: Paxos, 3 armies' })).toBeFocused();
});

test('of two files chosen at once, the valid one is judged and the damaged one gets an error', async ({ page }) => {
  await page.goto('/judge');
  await page.setInputFiles('input[type=file]', [file('good.jsonl', SOUND), file('cut.jsonl', DAMAGED)]);
  await expect(page.getByRole('listitem')).toContainText(/Consensus reached.*good.jsonl/s);
  await expect(page.getByRole('alert')).toContainText(/cut.jsonl.*Line 3.*isn’t a complete JSON object/s);
});

test('a record truncated at the end of a line is reported as stopping early', async ({ page }) => {
  await page.goto('/judge');
  await page.setInputFiles('input[type=file]', file('cut.jsonl', SOUND.trimEnd().split('\n').slice(0, -1).join('\n')));
  await expect(page.getByRole('listitem')).toContainText('Unfinished');
});

test('the file chooser opens from the keyboard', async ({ page }) => {
  // Listening from the start: the browser must know that the chooser is ours before the key is pressed.
  const chooser = page.waitForEvent('filechooser');
  await page.goto('/judge');
  await page.getByRole('button', { name: 'Open a file' }).press('Enter');
  await (await chooser).setFiles(file('typed.jsonl', SOUND));
  await expect(page.getByRole('listitem')).toContainText('Consensus reached');
});

test('text may be pasted', async ({ page }) => {
  await page.goto('/judge');
  await page.getByRole('heading', { level: 1 }).evaluate((heading, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    heading.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  }, SOUND);
  await expect(page.getByRole('listitem')).toContainText(/Consensus reached.*Pasted text/s);
});

test('every example can be opened', async ({ page }) => {
  await page.goto('/judge');
  await expect(page.locator('details a')).toHaveCount(11);
  for (const href of await page.locator('details a').evaluateAll((links) => links.map((link) => link.href))) {
    await page.goto(href);
    await expect(page.getByLabel('View as')).toBeVisible();
  }
});

test('a file of ten megabytes is judged while the page stays alive', async ({ page }) => {
  const moves = SOUND.trimEnd().split('\n').slice(0, -1);
  const note = 'nothing that the judge reads, but long enough to weigh';
  const filler = Array.from({ length: 120_000 }, (_, i) =>
    JSON.stringify({ seq: moves.length + i, at: 1e7 + i, type: 'hint', note }),
  );
  const long = [...moves, ...filler].join('\n');
  expect(long.length).toBeGreaterThan(10_000_000);
  await page.goto('/judge');
  await page.setInputFiles('input[type=file]', file('long.jsonl', long));
  // The page answers before the verdict is there.
  await page.getByRole('button', { name: '中文' }).click();
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
  await expect(page.getByRole('listitem')).toContainText(/long.jsonl.*未结束/s);
});

test('a picture is refused as no record, and a progress file is sent to the course page', async ({ page }) => {
  await page.goto('/judge');
  const bytes = Buffer.from([0xff, 0xfe, 0x00, 0x80, 0x81]);
  await page.setInputFiles('input[type=file]', { name: 'photo.jpg', mimeType: 'image/jpeg', buffer: bytes });
  await expect(page.getByRole('alert')).toContainText('This isn’t a game record.');
  const buffer = Buffer.from('{"format":"three-armies.progress/1"}');
  await page.setInputFiles('input[type=file]', { name: 'progress.json', mimeType: 'application/json', buffer });
  await expect(page.getByRole('alert')).toHaveText(/^progress.json\s+This is a progress file.*“Your progress”.\s*$/);
});
