import { setImmediate, setTimeout } from 'node:timers/promises';
import { PATIENCE_MS } from './patience.ts';

/** Most things come within a few turns. Looking without a pause for longer would take a whole core. */
const QUICK_LOOKS = 20;
const PAUSE_MS = 5;

/** Looks again and again, letting everything else have its turn in between, until it holds. */
export async function eventually(holds: () => boolean | Promise<boolean>, what: string): Promise<void> {
  const end = performance.now() + PATIENCE_MS;
  for (let looks = 0; !(await holds()); looks += 1) {
    if (performance.now() > end) throw new Error(`waited in vain: ${what}`);
    await (looks < QUICK_LOOKS ? setImmediate() : setTimeout(PAUSE_MS));
  }
}

/** A number that the server's metrics tell. */
export async function metricAt(origin: string, name: 'rooms' | 'sockets'): Promise<number> {
  const text = await (await fetch(`${origin}/metrics`)).text();
  return Number(new RegExp(`^three_armies_${name} (\\d+)$`, 'm').exec(text)?.[1]);
}
