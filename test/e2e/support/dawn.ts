/** A battle's dawn. With reduced motion, which most tests ask for, it is at rest from the start. */
import type { Locator, Page } from '@playwright/test';
import { expect } from '../fixtures.ts';
import { callOff, verdictOn } from './lesson.ts';

export const dawnOn = (page: Page): Locator => page.getByRole('region', { name: /^(Dawn|天亮了)$/ });

export async function skipDawn(page: Page): Promise<void> {
  await dawnOn(page).waitFor();
  await dawnOn(page)
    .getByRole('button', { name: /^(Skip|跳过)$/ })
    .evaluateAll((buttons) => buttons.forEach((skip) => skip.click()));
  await expect(verdictOn(page)).toBeVisible();
}

/** Steps through the explanation, and returns what each step said. */
export async function explainDawn(page: Page): Promise<readonly string[]> {
  const line = dawnOn(page).locator('.line');
  const button = dawnOn(page).getByRole('button', { name: /^(Why\?|Next \(.*|Back to the result)$/ });
  const beats = [];
  await button.click();
  for (let words = await button.innerText(); words !== 'Why?'; words = await button.innerText()) {
    beats.push(await line.innerText());
    await button.click();
  }
  return beats;
}

/** For a host who has a seat. */
export async function endBattle(page: Page): Promise<void> {
  await callOff(page);
  await skipDawn(page);
}
