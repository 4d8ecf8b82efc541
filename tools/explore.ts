/**
 * npm run explore -- [--numbers N] [--slip ID[,ID…]]
 *
 * Checks every reachable state of a small Paxos. Exit code 1: an invariant failed. Exit code 2: invalid arguments.
 */
import { parseArgs } from 'node:util';
import { explore, type Exploration } from '../shared/paxos/explore/explore.ts';
import { MOST_NUMBERS, SETTINGS } from '../shared/paxos/explore/setting.ts';
import { isSlipId, SLIPS, type SlipId } from '../shared/paxos/explore/slips/id.ts';
import { shortestBreak } from '../shared/paxos/explore/slips/shortest-break.ts';
import { RECORD_FORMAT } from '../shared/game/header.ts';
import type { Header } from '../shared/paxos/play/header.ts';
import { writeRecord } from '../shared/game/record.ts';

const USAGE = `usage: npm run explore -- [--numbers N]
       npm run --silent explore -- [--numbers N] --slip ID[,ID…] > FILE.jsonl

Checks every reachable state with three acceptors, two values and proposal numbers 1 to N.

Options:
  --numbers N    The highest proposal number, from 1 to ${MOST_NUMBERS} (default: 3)
  --slip ID      Allow one violation of each listed rule, and print the shortest game that breaks agreement as a record
  --help         Show this help

Rules: ${SLIPS.join(' ')}
(G1-odd is a lower promise while the notebook still shows the higher one.)`;

const OPTIONS = {
  numbers: { type: 'string', default: '3' },
  slip: { type: 'string' },
  help: { type: 'boolean', default: false },
} as const;

interface Arguments {
  readonly numbers: number;
  readonly slips: readonly SlipId[];
  readonly help: boolean;
}

function main(args: string[]): number {
  const parsed = parse(args);
  if (typeof parsed === 'string') {
    console.error(`${parsed}\n\n${USAGE}`);
    return 2;
  }
  if (parsed.help) console.log(USAGE);
  else if (parsed.slips.length > 0) printShortestBreak(parsed);
  else return checkInvariants(parsed);
  return 0;
}

/** Returns an error message if the arguments are invalid. */
function parse(args: string[]): Arguments | string {
  try {
    const { values } = parseArgs({ args, options: OPTIONS });
    const numbers = /^\d+$/.test(values.numbers) ? Number(values.numbers) : 0;
    if (numbers < 1 || numbers > MOST_NUMBERS) return `--numbers must be an integer from 1 to ${MOST_NUMBERS}.`;
    const ids = values.slip?.split(',') ?? [];
    const unknown = ids.find((id) => !isSlipId(id));
    if (unknown !== undefined) return `--slip: unknown rule "${unknown}".`;
    if (new Set(ids).size < ids.length) return '--slip: list each rule only once.';
    return { numbers, slips: ids.filter(isSlipId), help: values.help };
  } catch (error) {
    return (error as Error).message;
  }
}

function printShortestBreak({ numbers, slips }: Arguments): void {
  const result = shortestBreak(numbers, slips);
  if (!result.found) {
    console.log(`${slips.join()}, numbers 1 to ${numbers}: no broken agreement in ${result.states} states`);
    return;
  }
  const header: Header = { format: RECORD_FORMAT, id: `slip-${slips.join('-')}`, ...SETTINGS };
  process.stdout.write(writeRecord({ header, events: result.events }));
  console.error(`${slips.join()}: agreement broken in ${result.acts} moves, ${result.states} states searched`);
}

function checkInvariants({ numbers }: Arguments): number {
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
