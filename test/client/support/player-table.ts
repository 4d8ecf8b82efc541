/** A player's table on a page, and hands to work it with. */
import { fireEvent, render, screen, within } from '@testing-library/svelte';
import { tick } from 'svelte';
import PlayerTable from '../../../client/paxos/table/PlayerTable.svelte';
import type { GeneralSeat } from './general-seat.ts';
import type { OfficerSeat } from './officer-seat.ts';

interface Around {
  readonly connected?: boolean;
  readonly paused?: boolean;
  readonly now?: () => number;
}

export function sit(seat: GeneralSeat | OfficerSeat, { connected = true, paused = false, now }: Around = {}) {
  const clock = now ?? ('now' in seat ? seat.now : () => 0);
  return render(PlayerTable, { play: seat.play, act: seat.act, now: clock, connected, paused });
}

export const button = (name: RegExp | string) => screen.getByRole('button', { name });
export const radio = (name: RegExp | string) => screen.getByRole<HTMLInputElement>('radio', { name });
export const field = (name: RegExp | string) => screen.getByLabelText<HTMLInputElement>(name);
export const press = (element: Element) => fireEvent.click(element);
export const type = (name: RegExp | string, value: string) => fireEvent.input(field(name), { target: { value } });
export const voice = () => document.getElementById('table-voice')?.textContent;

/** A letter that lies sealed on the slope, or on the card. */
export async function open(who = 'officer 1'): Promise<void> {
  await press(button(`Open the letter from ${who}`));
  await settled();
}

/** As they came: the card has the oldest. */
export async function openAll(): Promise<void> {
  for (;;) {
    await settled();
    const letter = screen.queryAllByRole('button', { name: /^Open the letter/ }).at(-1);
    if (letter === undefined) return;
    await press(letter);
  }
}

export async function drawer(name: string | RegExp): Promise<HTMLElement> {
  await press(within(screen.getByRole('navigation', { name: 'Panels' })).getByRole('button', { name }));
  return screen.getByRole('dialog', { name });
}

/** Whichever seal there is on the card. */
export async function seal(name: RegExp | string = /^(Seal (?!.*anyway)|Give the order|Submit claim)/): Promise<void> {
  await press(button(name));
  await settled();
}

/** An officer's sheet. */
export const compose = () => screen.getByRole('form', { name: 'Write a letter' });

/** Chooses what an officer writes; what is rarely wanted is one press further. */
export async function kind(name: string): Promise<void> {
  for (const more of ['Write another letter', 'More options']) {
    if (screen.queryByRole('radio', { name: new RegExp(`^${name}`) }) !== null) break;
    const way = screen.queryByRole('button', { name: more });
    if (way !== null) await press(way);
  }
  await press(radio(new RegExp(`^${name}`)));
  await settled();
}

/** To these generals alone. */
export async function to(...names: readonly string[]): Promise<void> {
  for (const box of within(compose()).getAllByRole<HTMLInputElement>('checkbox', { name: /^general \d$/ })) {
    if (box.checked !== names.includes(box.getAttribute('aria-label') ?? '')) await press(box);
  }
}

/** Acts resolve one after another, and the page follows. */
export async function settled(): Promise<void> {
  for (let i = 0; i < 5; i += 1) {
    await Promise.resolve();
    await tick();
  }
}
