/** A staff officer's hands on the page. */
import type { Page } from '@playwright/test';
import { acceptorsOf, type Acceptor } from '../../../shared/game/seats.ts';
import { expect } from '../fixtures.ts';
import { pressIfThere, retry, type Within } from './changing-page.ts';
import { nameOf, type Person } from './person.ts';

/** Waits for this letter, opens it and reads it in its place. */
export async function readLetter({ page }: Person, from: Acceptor, words: string): Promise<void> {
  await page
    .getByRole('button', { name: `Open the letter from ${nameOf(from)}` })
    .last()
    .click();
  await expect(page.getByText(`${nameOf(from)}: ${words}`)).toBeAttached();
}

/** The sheet for a letter of this kind, with its number. A letter that comes before anything is written takes its place. */
async function sheetFor(page: Page, kind: 'prepare' | 'accept' | 'claim', n: number, within: Within) {
  const sheet = page.getByRole('form', { name: 'Write a letter' });
  await choosePaper(page, kind, within);
  const number = sheet.getByLabel('Number', { exact: true });
  if ((await number.inputValue(within)) !== String(n)) await number.fill(String(n), within);
  return sheet;
}

/** What is rarely wanted is one press further. */
async function choosePaper(page: Page, kind: 'prepare' | 'accept' | 'claim', within: Within): Promise<void> {
  const more = page.getByRole('button', { name: 'More options', exact: true });
  const paper = page.getByRole('button', { name: 'Write another letter' });
  const choice = page.getByRole('radio', { name: new RegExp(`^${kind}`) });
  await expect(more.or(paper).or(choice).first()).toBeVisible();
  if (await paper.isVisible()) await paper.click(within);
  await expect(more.or(choice).first()).toBeVisible(within);
  if (!(await choice.isVisible())) await more.click(within);
  await choice.check(within);
}

export async function writeLetter(
  { page }: Person,
  kind: 'prepare' | 'accept',
  { n, time, to }: { readonly n: number; readonly time?: string; readonly to: readonly Acceptor[] },
): Promise<void> {
  // Where the lesson has written the sheet, nothing is typed, and a letter may still take its place.
  await retry(async (within) => {
    const sheet = await sheetFor(page, kind, n, within);
    if (time !== undefined) await sheet.getByLabel('Attack time', { exact: true }).fill(time, within);
    for (const general of acceptorsOf(3)) {
      await sheet.getByRole('checkbox', { name: nameOf(general) }).setChecked(to.includes(general), within);
    }
    expect(await pressIfThere(sheet.getByRole('button', { name: /^Seal/ }))).toBe(true);
  });
}

export async function send(
  person: Person,
  ...letter: Parameters<typeof writeLetter> extends [unknown, ...infer Rest] ? Rest : never
): Promise<void> {
  await writeLetter(person, ...letter);
  await expectSent(person);
}

/** In the log: the sheet has left. */
export async function expectSent({ page }: Person): Promise<void> {
  await expect(page.getByText(/^Sealed and sent with/)).toBeAttached();
  await expect(page.getByRole('form', { name: 'Write a letter' })).toBeHidden();
}

/** Claims with every opened letter that says so. */
export async function claim({ page }: Person, n: number, time: string, letters: string | RegExp): Promise<void> {
  await retry(async (within) => {
    const sheet = await sheetFor(page, 'claim', n, within);
    await sheet.getByLabel('Attack time', { exact: true }).fill(time, within);
    for (const letter of await sheet.getByRole('checkbox', { name: letters }).all()) await letter.check(within);
  });
  await page.getByRole('button', { name: 'Submit claim' }).click();
  await expect(page.getByText('Your claim has been recorded.')).toBeAttached();
}

/** Out of the drawer that both players of an army have, unless its sheet lies on the table. */
export async function order({ page }: Person, time: string): Promise<void> {
  const form = page.getByRole('form', { name: /^(Your army’s order|Dawn is near)/ });
  const sheet = form.getByRole('textbox', { name: 'Attack time', exact: true });
  if (!(await sheet.isVisible())) await page.getByRole('button', { name: 'Attack', exact: true }).click();
  await sheet.fill(time);
  await page.getByRole('button', { name: 'Give the order' }).click();
  await expect(page.getByText(`Your army will attack at ${time}.`).first()).toBeVisible();
}
