/** A general's hands on the desk. Each answer waits for its letter. */
import type { Person } from './person.ts';

export type Pair = readonly [n: number, time: string];

/** As stamps and notebooks write it. */
const sign = ([n, time]: Pair): string => `#${n} ${time}`;
const reported = (report: Pair | null): string => (report === null ? 'nothing' : sign(report));

/** The taps before a promise's stamp. In a battle, that stamp carries the report. */
export async function preparePromise(general: Person, n: number, report: Pair | null = null): Promise<void> {
  await general.press(general.stamp(`Write down #${n} as promised`));
  const enclosure = general.stamp(`Report ${reported(report)}`);
  if (await enclosure.isVisible()) await general.press(enclosure);
}

export async function promise(general: Person, n: number, report: Pair | null = null): Promise<void> {
  await preparePromise(general, n, report);
  await general.move(general.stamp('Promise').or(general.stamp(`Promise and report ${reported(report)}`)));
}

/** `raises`: the number is higher than the general's promise, which takes another tap outside a battle. */
export async function accept(general: Person, n: number, time: string, { raises = false } = {}): Promise<void> {
  await general.press(general.stamp(`Write down ${sign([n, time])} as accepted`));
  const raise = general.stamp(`Write down #${n} as promised`);
  if (raises && (await raise.isVisible())) await general.press(raise);
  await general.move(general.stamp('Accept'));
}

export async function refuse(general: Person): Promise<void> {
  await general.move(general.stamp('Refuse'));
}
