/** An officer's hands on the board and the desk. */
import type { Locator } from '@playwright/test';
import { acceptorsOf, armyOf, type Acceptor } from '../../../shared/game/seats.ts';
import { expect } from '../fixtures.ts';
import type { Person } from './person.ts';

export async function ask(officer: Person, n: number): Promise<void> {
  await officer.move(officer.stamp(`Ask with #${n}`));
}

/** Waits for `count` pinned letters with these words, and picks them. */
export async function pick(officer: Person, words: string | RegExp, count = 2): Promise<void> {
  const unpicked = officer.cards(words).and(officer.page.locator('[aria-pressed=false]'));
  for (let picked = 0; picked < count; picked += 1) await officer.press(unpicked.first());
}

/** Relies on the first promises for this number that make a majority of three armies. */
export async function propose(officer: Person, n: number, time: string): Promise<void> {
  await pick(officer, `promise #${n},`);
  await officer.move(officer.stamp(`Propose ${time}`));
}

/** Proves the time with two letters that have these words. A lesson may want the proof without the announcement. */
export async function announce(officer: Person, time: string, proof: string): Promise<void> {
  await pick(officer, proof);
  await officer.move(officer.stamp(new RegExp(`^(Announce ${time}|${time} is chosen)$`)));
}

interface Request {
  readonly n: number;
  readonly time?: string;
  readonly to: readonly Acceptor[];
}

/** Fills in Write freely, in a game of three armies. Returns the button that makes the move. */
export async function writeFreely(officer: Person, kind: 'prepare' | 'accept', request: Request): Promise<Locator> {
  const form = await officer.drawer('Write freely');
  await form.getByRole('combobox', { name: 'Move' }).selectOption(kind);
  await form.getByLabel('Number', { exact: true }).fill(String(request.n));
  if (request.time !== undefined) await form.getByLabel('Attack time').fill(request.time);
  const recipients = form.getByRole('checkbox');
  await expect(recipients).toHaveCount(3);
  for (const general of acceptorsOf(3)) {
    await recipients.nth(armyOf(general) - 1).setChecked(request.to.includes(general));
  }
  return form.getByRole('button', { name: 'Make this move' });
}
