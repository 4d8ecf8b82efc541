/**
 * The manual's pictures. `npm run screens -- manual` runs the tests that have `@picture` in their titles, and saves
 * their pictures in docs/screens. In any other run, these functions return at once.
 */
import path from 'node:path';
import type { Locator, Page } from '@playwright/test';
import { change, LAPTOP } from './look.ts';

export const FOLDER = path.join(import.meta.dirname, '../../../docs/screens');
export const isDrawing = process.env['SCREENS'] === 'manual';
const LARGEST = { width: 1200, height: 680 };

/** The screenshots so far, in base64, by the name of their picture. */
const screenshots = new Map<string, readonly string[]>();

/** Saves a page, or a part of one. Further calls with the same name add screenshots to the right of the first. */
export async function picture(name: string, subject: Page | Locator): Promise<void> {
  if (!isDrawing) return;
  const page = 'page' in subject ? subject.page() : subject;
  await page.mouse.move(0, 0);
  const png = await subject.screenshot({ animations: 'disabled' });
  const row = [...(screenshots.get(name) ?? []), png.toString('base64')];
  screenshots.set(name, row);

  const canvas = await page.context().browser().newPage({ viewport: LAPTOP, deviceScaleFactor: 1 });
  await canvas.setContent(`<style>
    main { display: flex; gap: 12px; width: max-content; padding: 12px; background: #ded0b3; }
    img { border-radius: 10px; box-shadow: 0 2px 8px #0005; }
  </style><main>${row.map((data) => `<img src="data:image/png;base64,${data}">`).join('')}</main>`);
  await canvas.evaluate((largest) => {
    const images = [...document.images];
    const aspect = images.reduce((sum, { width, height }) => sum + width / height, 0);
    const height = Math.min(largest.height, largest.width / aspect, ...images.map((image) => image.height));
    for (const image of images) image.height = height;
  }, LARGEST);
  await canvas.locator('main').screenshot({ path: path.join(FOLDER, `${name}.jpg`), quality: 68 });
  await canvas.close();
}

/** Saves the top of a page, after switching it to a laptop's size, English and the light theme. It isn't switched back. */
export async function laptopPicture(name: string, page: Page): Promise<void> {
  if (!isDrawing) return;
  await change(page, { viewport: LAPTOP, locale: 'en-US', colorScheme: 'light' });
  await page.evaluate(() => scrollTo(0, 0));
  await picture(name, page);
}
