/** A general's hands on the page. */
import type { Proposer } from '../../../shared/game/seats.ts';
import { expect } from '../fixtures.ts';
import { nameOf, type Person } from './person.ts';

/** What goes into the notebook; what is left out stays blank. */
export interface Entry {
  readonly promised?: number;
  readonly accepted?: readonly [n: number, time: string];
}

export type ByHand =
  | { readonly ok: 'nothing' | readonly [n: number, time: string] }
  | { readonly accepted: true }
  | { readonly rejected: number };

/** Opens the letter from this officer that still has its seal. */
export async function openLetter({ page }: Person, from: Proposer): Promise<void> {
  await page.getByRole('button', { name: `Open the letter from ${nameOf(from)}` }).click();
  await expect(page.getByRole('article').getByText(`${nameOf(from)} to`)).toBeVisible();
}

export async function answer(person: Person, from: Proposer, entry: Entry, reply: ByHand): Promise<void> {
  await openLetter(person, from);
  await writeAnswer(person, entry, reply);
  await seal(person);
}

export async function writeAnswer({ page }: Person, { promised, accepted }: Entry, reply: ByHand): Promise<void> {
  if (promised !== undefined) {
    const line = page.getByRole('button', { name: 'Edit the promised number' });
    if (await line.isVisible()) await line.click();
    await page.getByLabel('New promised number').fill(String(promised));
  }
  if (accepted !== undefined) {
    await page.getByLabel('Accepted number', { exact: true }).fill(String(accepted[0]));
    await page.getByLabel('Accepted attack time', { exact: true }).fill(accepted[1]);
  }
  if ('ok' in reply) {
    const had =
      reply.ok === 'nothing' ? /^ok #\d+ (I promise|nothing accepted)/ : `previously accepted #${reply.ok.join(', ')}`;
    await page.getByRole('radio', { name: had }).check();
  } else if ('accepted' in reply) {
    await page.getByRole('radio', { name: /^accepted/ }).check();
  } else {
    // The notebook has the number.
    await page.getByRole('radio', { name: /^rejected/ }).check();
    await expect(page.getByText(`: promised #${reply.rejected}`)).toBeVisible();
  }
}

/** Sealed, and in the log: the sheet has left. */
export async function seal({ page }: Person): Promise<void> {
  await page.getByRole('button', { name: 'Seal and reply' }).click();
  await expect(page.getByRole('status').filter({ hasText: 'Sealed:' })).toBeAttached();
  await expect(page.getByRole('button', { name: 'Seal and reply' })).toBeHidden();
}
