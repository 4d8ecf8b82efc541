/** Writes docs/screens/tables.jpg from test screenshots: a general's board on a laptop and an officer's on a phone. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { chromium } from '@playwright/test';
import { chromiumPath } from './chromium.ts';
import { ROOT } from './command.ts';

const SIZE = { width: 1500, height: 840 };

function pictureOf(look: string): string {
  const file = path.join(ROOT, 'test-results', 'screens', `${look}.jpg`);
  return `<img src="data:image/jpeg;base64,${readFileSync(file).toString('base64')}">`;
}

const PAGE = `<style>
  body { display: flex; gap: 30px; align-items: center; margin: 0; padding: 30px; background: #ded0b3; }
  img { flex: none; width: 1050px; box-shadow: 0 6px 30px #0005; border-radius: 10px; }
  img + img { width: 360px; }
</style>`;

export async function writeTablesPicture(): Promise<void> {
  const browser = await chromium.launch({
    executablePath: chromiumPath() ?? '/usr/bin/chromium',
    args: ['--no-sandbox'],
  });
  try {
    const page = await browser.newPage({ viewport: SIZE });
    const looks = ['general-letter-laptop-light-en', 'officer-replies-phone-light-en'].map(pictureOf);
    await page.setContent(PAGE + looks.join(''));
    await page.screenshot({ path: path.join(ROOT, 'docs', 'screens', 'tables.jpg'), type: 'jpeg', quality: 80 });
  } finally {
    await browser.close();
  }
}
