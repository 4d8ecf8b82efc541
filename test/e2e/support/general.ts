/** A general's hands on the desk. Each answer waits for its letter. A battle's stamps write and reply in one tap. */
import type { Locator } from '@playwright/test';
import { expect } from '../fixtures.ts';
import type { Person } from './person.ts';

export type Pair = readonly [n: number, time: string];

/** As stamps and notebooks write it. */
const sign = ([n, time]: Pair): string => `#${n} ${time}`;
const reported = (report: Pair | null): string => (report === null ? 'nothing' : sign(report));

/** Makes the taps that come before a promise's stamp, and returns that stamp. */
export async function preparePromise(general: Person, n: number, report: Pair | null = null): Promise<Locator> {
  const write = general.stamp(`Write #${n} as promised`);
  const both = general.stamp(new RegExp(`^(Report ${reported(report)} Write|Write #${n}) and promise$`));
  await write.or(both).waitFor();
  if (!(await write.isVisible())) return both;
  await general.press(write);
  const enclosure = general.stamp(`Report ${reported(report)}`);
  if (await enclosure.isVisible()) await general.press(enclosure);
  return general.stamp('Promise');
}

export async function promise(general: Person, n: number, report: Pair | null = null): Promise<void> {
  await general.move(await preparePromise(general, n, report));
}

/** `raises`: the number is higher than the general's promise, which takes another tap outside a battle. */
export async function accept(general: Person, n: number, time: string, { raises = false } = {}): Promise<void> {
  await expect(general.letter).toContainText(`accept #${n}: attack at ${time}`);
  const both = general.stamp('Write it and accept');
  if (await both.isVisible()) return general.move(both);
  await general.press(general.stamp(`Write ${sign([n, time])} as accepted`));
  if (raises) await general.press(general.stamp(`Write #${n} as promised`));
  await general.move(general.stamp('Accept'));
}

export async function refuse(general: Person): Promise<void> {
  await general.move(general.stamp('Refuse'));
}
