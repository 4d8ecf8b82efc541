/** Taps and reads a desk as a player does: by the names of its controls. */
import { fireEvent, screen } from '@testing-library/svelte';
import { tick } from 'svelte';
import { vi } from 'vitest';
import { m } from '#messages';

type Name = string | RegExp;

const plain = (text?: string | null): string => (text ?? '').replaceAll(/\s+/g, ' ').trim();

/** A control's name, without the visible words that `labelInName` adds to its label. */
export function nameOf(control: Element): string {
  const label = control.matches('.face')
    ? control.querySelector('.hidden')?.textContent
    : control.getAttribute('aria-label');
  const name = plain(label ?? control.textContent);
  if (control.matches('.cell')) return name.replace(/^.*: /, '');
  if (!label || !control.matches('.stamp, .face')) return name;
  const face = plain([...control.querySelectorAll('b, small:not(.muted)')].map((part) => part.textContent).join(' '));
  if (name === face) return plain(control.querySelector('b').textContent);
  return name.startsWith(`${face}: `) ? name.slice(face.length + 2) : name;
}

const isNamed = (control: Element, name: Name): boolean =>
  typeof name === 'string' ? nameOf(control) === name : name.test(nameOf(control));

/** An open drawer or question covers the board. */
const front = (): ParentNode => document.querySelector('dialog[open]') ?? document;
const buttons = (within = front()): readonly HTMLElement[] =>
  [...within.querySelectorAll('button')].filter((one) => !one.disabled && one.closest('fieldset[disabled]') === null);

/** Lets a move reach the log, and the page follow. */
export async function settled(): Promise<void> {
  for (let i = 0; i < 8; i += 1) await tick();
}

export const control = (name: Name): HTMLElement | undefined => buttons().find((one) => isNamed(one, name));
export const canTap = (name: Name): boolean => control(name) !== undefined;

function required(name: Name): HTMLElement {
  const button = control(name);
  if (button === undefined) throw new Error(`no ${String(name)} among ${buttons().map(nameOf).join(' | ')}`);
  return button;
}

const isStep = (button: Element): boolean => button.closest('ol') !== null;

/** On the march, an officer's stamp may be at another step. */
async function openStepWith(name: Name): Promise<void> {
  for (const step of buttons().filter(isStep)) if (!canTap(name)) await fireEvent.click(step);
}

export async function tap(...targets: readonly (Name | HTMLElement)[]): Promise<void> {
  for (const target of targets) {
    await settled();
    if (!(target instanceof HTMLElement)) await openStepWith(target);
    await fireEvent.click(target instanceof HTMLElement ? target : required(target));
  }
  await settled();
}

/** The names of the stamps that can be pressed, apart from Wait. */
export const stamps = (): readonly string[] =>
  buttons(document.querySelector('.desk fieldset') ?? document)
    .filter((one) => !isStep(one) && one.dataset['move'] !== 'wait')
    .map(nameOf);
/** The names of the letters on the board. */
export const letters = (): readonly string[] =>
  [...document.querySelectorAll('.seat .face')].map((card) => nameOf(card)).filter((name) => /, from /.test(name));
/** The letters beside a laptop's board, as a screen reader hears them. */
export const correspondence = (): readonly string[] =>
  [...document.querySelectorAll('.correspondence .writing')].map(({ textContent }) => plain(textContent));
/** What the table says of a round. */
export const round = (n: number): string => plain(document.querySelector(`.seat [data-round="${n}"]`)?.textContent);
/** The controls that “Show me” points at, in the order of the page. */
export const shown = (): readonly HTMLElement[] => buttons().filter((one) => one.matches('[aria-current="step"]'));

/** The words of the desk's line, without the replies that it draws. */
export function prompt(): string {
  const line = document.querySelector('.desk h2')?.cloneNode(true) as HTMLElement | undefined;
  line?.querySelector('.replies')?.remove();
  return plain(line?.textContent);
}
/** What a screen reader says of those replies, and of the majority. */
export const replies = (): readonly string[] =>
  [...document.querySelectorAll('.replies .hidden')].map((one) => plain(one.textContent));
export const warning = (): string => plain(front().querySelector('[role="alert"]')?.textContent);
export const page = (): string => plain(document.body.textContent);
export const notebook = (): string => plain(screen.getByRole('group', { name: m.general_notebook() }).textContent);
/** What a screen reader has been told of arriving letters. */
export const heard = (): readonly string[] =>
  [...screen.getByRole('log', { name: m.letter_arrivals() }).children].map((line) => plain(line.textContent));

/** Asks for hints until the desk points at the move. */
export async function showMe(): Promise<void> {
  await settled();
  for (const hint of [m.help_button(), m.help_more()]) if (canTap(hint)) await tap(hint);
  await tap(m.help_show());
}

/** Opens Write freely, which some desks keep in a fold. */
export async function writeFreely(): Promise<void> {
  await tap(m.table_more());
  const fold = screen.queryByRole('heading', { name: m.free_title() });
  if (fold !== null) await tap(fold.parentElement);
  await vi.dynamicImportSettled();
}

/** Fills in fields of Write freely by their labels. A list names the boxes to leave ticked. */
export async function fill(fields: Readonly<Record<string, string | readonly Name[]>>): Promise<void> {
  for (const [label, value] of Object.entries(fields)) {
    await settled();
    if (typeof value !== 'string') {
      for (const box of screen.getByRole('group', { name: label }).querySelectorAll('input')) {
        if (box.checked !== value.some((name) => isNamed(box.parentElement, name))) await fireEvent.click(box);
      }
      continue;
    }
    const field = [...front().querySelectorAll('label')].find(
      (one) => plain(one.firstChild.textContent) === label,
    ).lastElementChild;
    if (field instanceof HTMLSelectElement) choose(field, value);
    else field.value = value;
    await fireEvent.input(field);
    await fireEvent.change(field);
  }
}

function choose(select: HTMLSelectElement, name: string): void {
  const option = [...select.options].find((one) => isNamed(one, name));
  if (option === undefined) throw new Error(`no option ${name} among ${select.textContent}`);
  option.selected = true;
  // Svelte asks for `:checked`, which happy-dom doesn't match on an option.
  select.querySelector = () => option;
}
