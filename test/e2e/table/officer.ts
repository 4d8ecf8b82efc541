/** An officer's hands on the board and the desk. */
import type { Locator } from '@playwright/test';
import { acceptorsOf, armyOf, type Acceptor } from '../../../shared/engine/game/seats.ts';
import { expect } from '../fixtures.ts';
import type { Person } from './person.ts';

/** Presses a stamp, after opening its step if the desk is at another one. */
export async function stampAt(officer: Person, step: string, stamp: Locator): Promise<void> {
  const closed = officer.stamp(step).and(officer.page.locator(':not([aria-current])'));
  await closed.or(stamp).first().waitFor();
  if (await closed.isVisible()) await officer.press(officer.stamp(step));
  await officer.move(stamp);
}

export async function ask(officer: Person, n: number): Promise<void> {
  await stampAt(officer, 'Ask', officer.stamp(`Ask with #${n}`));
}

/** Waits for `count` pinned letters with these words. */
export async function read(officer: Person, words: string | RegExp, count = 2): Promise<void> {
  await officer
    .cards(words)
    .nth(count - 1)
    .waitFor();
}

/** Waits for the promises of a majority of three armies. */
export async function propose(officer: Person, n: number, time: string): Promise<void> {
  await read(officer, `promise #${n},`);
  await stampAt(officer, 'Propose', officer.stamp(`Propose ${time}`));
}

/** Proves the time with two letters that have these words. A lesson may want the proof without the announcement. */
export async function announce(officer: Person, time: string, proof: string): Promise<void> {
  await read(officer, proof);
  await stampAt(officer, 'Announce', officer.stamp(new RegExp(`^(Announce ${time}|${time} is chosen)$`)));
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
