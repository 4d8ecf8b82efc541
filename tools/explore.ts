/**
 * npm run explore -- [--numbers N]
 *
 * Checks every reachable state of a small Paxos. Exit code 1: an invariant failed. Exit code 2: invalid arguments.
 */
import { parseArgs } from 'node:util';
import { explore, type Exploration } from '../shared/explore/explore.ts';
import { MOST_NUMBERS } from '../shared/explore/setting.ts';

const USAGE = `usage: npm run explore -- [--numbers N]

Checks every reachable state with three acceptors, two values and proposal numbers 1 to N (1 to ${MOST_NUMBERS}, default 3).`;

const DEFAULT_NUMBERS = '3';

function main(args: string[]): number {
  const numbers = numbersIn(args);
  if (numbers === null) {
    console.error(USAGE);
    return 2;
  }
  const start = performance.now();
  const found = explore(numbers);
  for (const line of summary(numbers, found)) console.log(line);
  console.log(`${((performance.now() - start) / 1000).toFixed(1)} s`);
  if (found.failure === null) return 0;
  const { invariant, detail, trace } = found.failure;
  console.error(`\n${invariant} fails: ${detail}\nafter ${trace.length} steps:`);
  trace.forEach((step, i) => {
    console.error(`${String(i + 1).padStart(4)}  ${step}`);
  });
  return 1;
}

/** Null if the arguments are invalid. */
function numbersIn(args: string[]): number | null {
  try {
    const { values } = parseArgs({ args, options: { numbers: { type: 'string', default: DEFAULT_NUMBERS } } });
    const numbers = /^\d+$/.test(values.numbers) ? Number(values.numbers) : 0;
    return numbers >= 1 && numbers <= MOST_NUMBERS ? numbers : null;
  } catch {
    return null;
  }
}

function summary(numbers: number, { states, steps, depth, acts, growths, failure }: Exploration): readonly string[] {
  const n = (count: number) => String(count).replace(/\B(?=(\d{3})+$)/g, ',');
  return [
    `Paxos, 3 acceptors, 2 values, numbers 1 to ${numbers}`,
    `${n(states)} distinct states, ${n(steps)} steps, depth ${depth}`,
    `${n(acts.right)} distinct moves judged correct and ${n(acts.wrong)} incorrect, all as expected`,
    `choosable regained a value in ${n(growths)} steps`,
    failure === null
      ? 'In every state, agreement holds and choosable is sound (and exact once a value is chosen).'
      : 'Stopped at the first state that violates an invariant.',
  ];
}

process.exitCode = main(process.argv.slice(2));
