/** A battle's dawn, which waits for its reader at each beat. */
import type { Locator, Page } from '@playwright/test';
import { expect } from '../fixtures.ts';
import { callOff, verdictOn } from './lesson.ts';

export const dawnOn = (page: Page): Locator => page.getByRole('region', { name: /^(Dawn|天亮了)$/ });

export async function skipDawn(page: Page): Promise<void> {
  await dawnOn(page)
    .getByRole('button', { name: /^(Skip|跳过)$/ })
    .click();
  await expect(verdictOn(page)).toBeVisible();
}

/** Taps through to the charge, and returns what each beat said. */
export async function watchDawn(page: Page): Promise<readonly string[]> {
  const button = (name: string): Locator => dawnOn(page).getByRole('button', { name, exact: true });
  const line = dawnOn(page).locator('.line');
  const beats = [await line.innerText()];
  while (await button('Next').isVisible()) {
    await button('Next').click();
    await expect(line).not.toHaveText(beats.at(-1) ?? '');
    beats.push(await line.innerText());
  }
  await button('Charge!').click();
  await expect(verdictOn(page)).toBeVisible();
  return beats;
}

/** For a host who has a seat. */
export async function endBattle(page: Page): Promise<void> {
  await callOff(page);
  await skipDawn(page);
}
