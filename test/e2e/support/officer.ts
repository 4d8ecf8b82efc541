/** An officer's hands on the board and the desk. */
import type { Locator } from '@playwright/test';
import { acceptorsOf, armyOf, type Acceptor } from '#shared/engine/game/seats.ts';
import { expect } from '../fixtures.ts';
import type { Person } from './person.ts';

export async function ask(officer: Person, n: number): Promise<void> {
  await officer.move(officer.stamp(new RegExp(`^Ask (again )?with #${n}\\b`)));
}

/** Waits until a majority of three armies has said yes in this round. */
export async function read(officer: Person, n: number, state: 'promised' | 'accepted'): Promise<void> {
  await officer.cells(n, state).nth(1).waitFor();
}

export async function propose(officer: Person, n: number, time: string): Promise<void> {
  await read(officer, n, 'promised');
  await officer.move(officer.stamp(`Propose ${time}`));
}

/** A lesson may want the proof without the announcement. In a battle, the same tap orders the attack. */
export async function announce(officer: Person, n: number, time: string): Promise<void> {
  await read(officer, n, 'accepted');
  const names = [`Announce ${time}`, `${time} is chosen`, `Attack at ${time} and tell the others`];
  await officer.move(officer.stamp(new RegExp(`^(${names.join('|')})$`)));
}

/** Announces from under More, which gives no order even in a battle. */
export async function announceOnly(officer: Person, n: number, time: string): Promise<void> {
  await read(officer, n, 'accepted');
  const more = await officer.drawer('More');
  await officer.move(more.getByRole('button', { name: `Announce ${time}` }));
}

interface Request {
  readonly n: number;
  readonly time?: string;
  readonly to: readonly Acceptor[];
}

/** Fills in Write freely, in a game of three armies. Returns the button that makes the move. */
export async function writeFreely(officer: Person, kind: 'prepare' | 'accept', request: Request): Promise<Locator> {
  const form = await officer.freeForm();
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
