/** The values that the referee calls choosable in a state of the model, as a bit mask of VALUES. */
import type { RoundFacts } from '#shared/protocols/paxos/choosable.ts';
import type { Pair } from '#shared/protocols/paxos/letters.ts';
import type { FailedInvariant } from './invariants.ts';
import { proposedIn } from './message-set.ts';
import type { RefereeRules } from './referee-rules.ts';
import { numbersUpTo, QUORUM, VALUES } from './setting.ts';
import type { World } from './world.ts';

/** Bit i for VALUES[i]; all values, and OPEN besides, where any may be chosen. */
export type ValueMask = number;

const ALL: ValueMask = (1 << VALUES.length) - 1;
const OPEN: ValueMask = 1 << VALUES.length;

export function maskOf(values: ReadonlySet<string>): ValueMask {
  let mask = 0;
  VALUES.forEach((value, i) => {
    if (values.has(value)) mask |= 1 << i;
  });
  return mask;
}

export function choosableMask(rules: RefereeRules, world: World, numbers: number): ValueMask {
  const states = world.acceptors.map(({ state }) => state);
  const { values, open } = rules.choosable(roundsIn(world, numbers), states, QUORUM);
  return open ? ALL | OPEN : maskOf(values);
}

/** As the referee keeps them: the rounds in which something was promised or proposed. */
function roundsIn({ officers, acceptors }: World, numbers: number): readonly RoundFacts[] {
  const rounds: RoundFacts[] = [];
  for (const n of numbersUpTo(numbers)) {
    const promises = new Map<number, Pair | null>();
    acceptors.forEach(({ reports }, i) => {
      const report = reports[n];
      if (report !== undefined) promises.set(i + 1, report);
    });
    const value = proposedIn(officers, n);
    if (promises.size > 0 || value !== null)
      rounds.push({ n, accepts: new Set(value === null ? [] : [value]), promises });
  }
  return rounds;
}

/**
 * `chosen` holds at most one value, because agreement was checked before. `sound` holds the values that were choosable
 * in every state on every path here.
 */
export function checkChosen(chosen: ValueMask, choosable: ValueMask, sound: ValueMask): FailedInvariant | null {
  if (chosen === 0) return null;
  if ((chosen & ~sound) !== 0) {
    const detail = `${words(chosen)} is chosen, but choosable excluded it earlier on a path to this state`;
    return { invariant: 'choosable-is-sound', detail };
  }
  if (choosable === chosen) return null;
  return { invariant: 'choosable-is-the-chosen', detail: `chosen ${words(chosen)}, choosable ${words(choosable)}` };
}

function words(mask: ValueMask): string {
  const values: readonly string[] = VALUES.filter((_, i) => (mask >> i) & 1);
  return [...values, ...(mask & OPEN ? ['open'] : [])].join(', ') || 'nothing';
}
