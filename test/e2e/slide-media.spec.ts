/** What only a browser shows: scaling a photo, and typesetting under the content security policy. */
import { readFileSync } from 'node:fs';
import { ANIMATIONS, EXECUTABLE, png, SCRIPTED_SVG } from '../support/pictures.ts';
import { expect, test } from './fixtures.ts';
import { instructorAt } from './support/class.ts';

async function pastePhoto(field: HTMLElement): Promise<void> {
  const canvas = new OffscreenCanvas(4032, 3024);
  const context = canvas.getContext('2d');
  for (let i = 0; i < 7500; i += 1) {
    context.fillStyle = `hsl(${(i * i) % 359} 50% 60%)`;
    context.fillRect((i % 100) * 41, Math.floor(i / 100) * 41, 41, 41);
  }
  const clipboardData = new DataTransfer();
  clipboardData.items.add(new File([await canvas.convertToBlob({ type: 'image/jpeg' })], 'photo.jpg'));
  field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
}

function pasteCells(field: HTMLElement): void {
  const clipboardData = new DataTransfer();
  clipboardData.setData('text/plain', 'n\tquorum\r\n3\t2\r\n');
  clipboardData.setData('text/html', '<table><tr><td>n<td>quorum<tr><td>3<td>2</table>');
  clipboardData.items.add(new File([], 'image.png'));
  field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
}

/** A hundred thin white lines on transparency, in a browser that scales as crudely as Firefox 115. */
async function pasteLines(field: HTMLElement): Promise<void> {
  Object.defineProperty(CanvasRenderingContext2D.prototype, 'imageSmoothingQuality', { set: () => undefined });
  const canvas = new OffscreenCanvas(7200, 100);
  const context = canvas.getContext('2d');
  context.fillStyle = 'white';
  for (let i = 1; i <= 100; i += 1) context.fillRect(i * 71, 0, 2, 100);
  const clipboardData = new DataTransfer();
  clipboardData.items.add(new File([await canvas.convertToBlob()], 'image.png'));
  field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
}

async function countLines(picture: HTMLImageElement): Promise<number> {
  await picture.decode();
  const context = new OffscreenCanvas(1920, 1).getContext('2d');
  context.drawImage(picture, 0, 0);
  const reds = context.getImageData(0, 0, 1920, 1).data.filter((_, i) => i % 4 === 0);
  return reds.filter((red, x) => red > 70 && reds[x - 1] <= 70).length;
}

test('a slide takes formulas, pasted spreadsheet cells and a photo, refuses bad files, and is saved with its picture', async ({
  page,
}) => {
  const fetched = [];
  page.on('request', (request) => fetched.push(request.url()));
  const instructor = await instructorAt(page);
  const editor = page.getByRole('dialog', { name: 'Edit agenda' });
  await instructor.editPlan();
  await instructor.button('Add a step').click();
  await editor.getByRole('button', { name: /^Your slides/ }).click();
  const slide = editor.getByRole('textbox', { name: 'Slide 1' });
  await slide.fill('$5 and $10');
  for (const [buffer, words] of [
    [SCRIPTED_SVG, 'SVG isn’t accepted'],
    [Buffer.from('\0\0\0\x18ftypheic'), 'can’t read HEIC'],
    [png(1).subarray(0, 50), 'is damaged'],
    [EXECUTABLE, 'isn’t a usable picture'],
    [png(1, 50_000), 'too large'],
  ]) {
    await editor.locator('[accept="image/*"]').setInputFiles({ name: 'a.png', mimeType: 'image/png', buffer });
    await expect(editor.getByRole('alert')).toContainText(words);
  }
  await expect(slide).toHaveValue('$5 and $10');
  expect(fetched.join()).not.toMatch(/katex|typeset/i);

  await slide.evaluate(pasteCells);
  await expect(editor.locator('.markdown td')).toHaveText(['3', '2']);
  await page.keyboard.press('ControlOrMeta+z');
  await expect(slide).toHaveValue('$5 and $10');

  await slide.evaluate(pasteLines);
  expect(await editor.locator('.describe img').evaluate(countLines)).toBe(100);
  await instructor.button('Leave it out').click();
  await editor
    .locator('[accept="image/*"]')
    .setInputFiles({ name: 'a.gif', mimeType: 'image/gif', buffer: ANIMATIONS.GIF });
  await expect(editor.getByRole('alert')).toContainText('animation');
  await instructor.button('Leave it out').click();

  await slide.fill(`\\begin{align} a &= ${'b + '.repeat(60)}c \\end{align}`);
  await expect(editor.locator('.fields .katex')).toHaveCSS('font-family', /KaTeX_Main/);
  const gap = await editor.locator('.fields .katex').evaluate((formula) => {
    const box = (selector: string) => formula.querySelector(selector).getBoundingClientRect();
    return box('.eqn-num').left - box('.katex-base').right;
  });
  expect(gap).toBeGreaterThan(0);

  await slide.fill('# Quorums\n\n$$|Q| > \\frac{n}{2} + \\sqrt{\\vec v}$$');
  await expect(editor.locator('.fields .katex')).toHaveCSS('font-family', /KaTeX_Main/);
  await slide.evaluate(pastePhoto);
  await editor.getByLabel('Describe the picture').fill('The whiteboard');
  await page.keyboard.press('Enter');
  await expect(editor.getByAltText('The whiteboard')).toHaveJSProperty('naturalWidth', 1920);

  const saved = page.waitForEvent('download');
  await instructor.button('Save to a file').click();
  const file = await (await saved).path();
  expect(Object.keys(JSON.parse(readFileSync(file, 'utf8')).pictures)).toHaveLength(1);
  const uploaded = page.waitForResponse(/pictures\?/);
  await editor.locator('input[type=file]').first().setInputFiles(file);
  expect((await uploaded).ok()).toBe(true);

  await expect(editor.getByRole('button', { name: 'Undo' })).toBeVisible();
  const step = editor.getByRole('button', { name: /^\d.*Quorums/ });
  if (await slide.isHidden()) await step.click();
  await slide.evaluate(pastePhoto);
  await expect(editor.getByLabel('Describe the picture')).toBeVisible();
  await instructor.button('Save agenda').click();
  await expect(editor.getByRole('alert')).toContainText('description first');
  await editor.getByLabel('Describe the picture').fill('Not yet inserted');
  await instructor.button('Save agenda').click();
  await expect(editor).toBeHidden();
  await instructor.editPlan();
  await step.click();
  await expect(slide).toHaveValue(/Not yet inserted/);
  await page.keyboard.press('Escape');

  await test.step('a copy of the class, and then its file, keep the slide', async () => {
    async function createClass(): Promise<void> {
      const { pathname } = new URL(page.url());
      await instructor.button('Create class').click();
      await instructor.button('Create without a passphrase').click();
      await page.waitForURL((url) => url.pathname !== pathname);
      await instructor.tab('Settings');
    }
    await instructor.tab('Settings');
    await instructor.button('Copy for next term').click();
    await createClass();
    const download = page.waitForEvent('download');
    await instructor.button('Save class to a file').click();
    const classFile = await (await download).path();
    expect(Object.keys(JSON.parse(readFileSync(classFile, 'utf8')).pictures)).toHaveLength(1);
    await page.locator('input[type=file]').setInputFiles(classFile);
    await createClass();
    await instructor.tab('Meetings');
    await instructor.button(/^Meeting 1/).click();
    await page.locator('summary', { hasText: 'Quorums' }).click();
    await expect(page.getByAltText('The whiteboard')).toHaveJSProperty('naturalWidth', 1920);
  });
});
