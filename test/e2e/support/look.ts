/**
 * A look at a page: no words overflow, and axe finds nothing. A test plays its way to a state once; the page that is
 * open then changes its size, theme and language. SCREENS=1 keeps the pictures in test-results/screens.
 */
import path from 'node:path';
import type { Page } from '@playwright/test';
import { expect } from '../fixtures.ts';
import { violations } from './axe.ts';
import { overflowing } from './overflow.ts';
import { variantsFor } from './sample.ts';

const SCREENS = path.join(import.meta.dirname, '../../../test-results/screens');
const KEEP = process.env['SCREENS'] === '1';

/** Of a page that is open. */
interface Appearance {
  readonly viewport: { readonly width: number; readonly height: number };
  readonly locale: 'en-US' | 'zh-CN';
  readonly colorScheme: 'light' | 'dark';
}

export interface Looks extends Appearance {
  readonly name: string;
}

/** The width down to which pages reflow (WCAG 1.4.10). It is a laptop's window at 400% zoom. */
export const NARROWEST = 320;
const WIDEST_PHONE = 430;

export const PHONE = { width: 360, height: 780 };
export const LAPTOP = { width: 1280, height: 800 };

/** A page with the least room. Tests that look at pages open them so, and act in it between two looks. */
export const NARROW = { viewport: PHONE, locale: 'zh-CN', colorScheme: 'dark' } as const;

/** Both languages, each in one of the themes, at both sizes. A check leaves one out: words have most room there. */
export const LOOKS: readonly Looks[] = [
  { name: 'laptop-light-en', viewport: LAPTOP, locale: 'en-US', colorScheme: 'light' },
  { name: 'phone-light-en', viewport: PHONE, locale: 'en-US', colorScheme: 'light' },
  ...(KEEP ? [{ name: 'laptop-dark-zh', viewport: LAPTOP, locale: 'zh-CN', colorScheme: 'dark' } as const] : []),
  { name: 'phone-dark-zh', ...NARROW },
];

/** Checks a state in one of these looks, or in all of them in the long run. Either way, the page ends up in the last. */
export async function lookAround(page: Page, state: string, all: readonly Looks[] = LOOKS): Promise<void> {
  const checked = variantsFor(state, all);
  for (const looks of checked) {
    await change(page, looks);
    await look(page, state, looks.name);
  }
  const last = all.at(-1);
  if (last !== undefined && last !== checked.at(-1)) await change(page, last);
}

/** The page as it is. */
export async function look(page: Page, state: string, looks: string): Promise<void> {
  await check(page, `${state}, ${looks}`);
  if (!KEEP) return;
  // In a window as high as the page: what sticks to an edge of the window is pictured there.
  const size = page.viewportSize() ?? PHONE;
  const height = await page.evaluate(() => {
    window.scrollTo(0, 0);
    return document.documentElement.scrollHeight;
  });
  await page.setViewportSize({ width: size.width, height });
  const file = path.join(SCREENS, `${state}-${looks}.jpg`);
  await page.screenshot({ path: file, fullPage: true, type: 'jpeg', quality: 72 });
  await page.setViewportSize(size);
}

export async function check(page: Page, state: string): Promise<void> {
  await expect(page.getByRole('heading', { level: 1 }).first()).toBeAttached();
  expect.soft(await overflowing(page), `${state}: words overflow`).toEqual([]);
  expect.soft(await smallFields(page), `${state}: Safari on a phone enlarges the page for these`).toEqual([]);
  expect(await violations(page), state).toEqual([]);
  expect.soft(await overflowingOnNarrowest(page), `${state}: words overflow at ${NARROWEST} px`).toEqual([]);
}

/** Narrows a phone's window for a moment. A laptop's is left alone, because its page would lose what is open. */
async function overflowingOnNarrowest(page: Page): Promise<readonly string[]> {
  const size = page.viewportSize();
  if (size === null || size.width > WIDEST_PHONE || size.width <= NARROWEST) return [];
  await resize(page, { ...size, width: NARROWEST });
  const found = await overflowing(page);
  await resize(page, size);
  return found;
}

async function resize(page: Page, viewport: Appearance['viewport']): Promise<void> {
  await page.setViewportSize(viewport);
  // What measures its own width draws itself anew in the next frame.
  await page.evaluate(async () => {
    for (let frames = 0; frames < 2; frames += 1) await new Promise(requestAnimationFrame);
  });
}

export async function change(page: Page, { viewport, locale, colorScheme }: Appearance): Promise<void> {
  await page.setViewportSize(viewport);
  await page.emulateMedia({ colorScheme });
  const tag = locale === 'en-US' ? 'en' : locale;
  // Again where the page was just being exchanged for another one.
  await expect(async () => {
    // A dialog may lie over the button, and then nobody could press it.
    await page.locator('header button[lang]').evaluate(async (button: HTMLElement, wanted) => {
      if (document.documentElement.lang !== wanted) button.click();
      // What measures its own width draws itself anew in the next frame.
      for (let frames = 0; frames < 2; frames += 1) await new Promise(requestAnimationFrame);
    }, tag);
    expect(await page.locator('html').getAttribute('lang')).toBe(tag);
  }).toPass();
}

/** Fields with letters of less than 16 px. */
export function smallFields(page: Page): Promise<readonly string[]> {
  return page.evaluate(() =>
    [...document.querySelectorAll('select, textarea, input:not([type=radio], [type=checkbox], [type=range])')]
      .filter((field) => field.checkVisibility() && Number.parseFloat(getComputedStyle(field).fontSize) < 16)
      .map((field) => `${field.tagName} ${field.id} ${field.className}`),
  );
}
