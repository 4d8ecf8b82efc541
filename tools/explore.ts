/**
 * npm run explore -- [--protocol NAME] [--numbers N] [--slip ID[,ID…]] [--design LINE=CHOICE[,…]]
 *
 * Checks every reachable state of a small game. Exit code 1: an invariant failed. Exit code 2: invalid arguments.
 */
import { parseArgs } from 'node:util';
import { explore, type Exploration } from './explorers/paxos/explore.ts';
import { MAX_NUMBERS, SETTINGS } from './explorers/paxos/setting.ts';
import { isSlipId, SLIPS, type SlipId } from './explorers/paxos/slips/id.ts';
import { shortestBreak } from './explorers/paxos/slips/shortest-break.ts';
import { checkDesign, SUBJECTS } from './explorers/designs.ts';
import { readDesign, type Design } from '#shared/learning/puzzles/workshop.ts';
import { RECORD_FORMAT } from '#shared/engine/game/header.ts';
import type { Header } from '#shared/protocols/paxos/play/header.ts';
import { writeRecord } from '#shared/engine/game/record.ts';
import { explore as exploreTwoPhase } from './explorers/two-phase-commit.ts';

const DESIGN_LINES = Object.values(SUBJECTS).map(({ name, workshop }) =>
  [
    `Lines of a design, with the choice of ${name} first:`,
    ...Object.entries(workshop.choices).map(([line, choices = []]) => `  ${line}=${choices.join('|')}`),
  ].join('\n'),
);

const USAGE = `usage: npm run explore -- [--numbers N]
       npm run --silent explore -- [--numbers N] --slip ID[,ID…] > FILE.jsonl
       npm run --silent explore -- --design LINE=CHOICE[,…] [--record FILE.jsonl]
       npm run --silent explore -- --protocol raft --design LINE=CHOICE[,…]
       npm run explore -- --protocol two-phase-commit

Checks every reachable state of Paxos with three acceptors, two values and proposal numbers 1 to N,
or of two-phase commit with three resource managers.

Options:
  --protocol P   paxos (default), raft or two-phase-commit
  --numbers N    The highest proposal number, from 1 to ${MAX_NUMBERS} (default: 3)
  --slip ID      Allow one violation of each listed rule, and print the shortest game that breaks agreement as a record
  --design D     Attack a design from the workshop, given as the lines that differ from the textbook, and end with a line of JSON
  --record FILE  With --design, write the attack on Paxos as a record
  --help         Show this help

Rules: ${SLIPS.join(' ')}
(G1-odd is a lower promise while the notebook still shows the higher one.)

${DESIGN_LINES.join('\n\n')}`;

const OPTIONS = {
  protocol: { type: 'string', default: 'paxos' },
  numbers: { type: 'string' },
  slip: { type: 'string' },
  design: { type: 'string' },
  record: { type: 'string' },
  help: { type: 'boolean', default: false },
} as const;

interface Arguments {
  readonly protocol: 'paxos' | 'raft' | 'two-phase-commit';
  readonly numbers: number;
  readonly slips: readonly SlipId[];
  readonly design: string | undefined;
  readonly record: string | undefined;
  readonly help: boolean;
}

function main(args: string[]): number {
  const parsed = parse(args);
  if (typeof parsed === 'string') {
    console.error(`${parsed}\n\n${USAGE}`);
    return 2;
  }
  if (parsed.help) console.log(USAGE);
  else if (parsed.protocol === 'raft') return checkDesign(SUBJECTS.raft, parsed.design ?? '');
  else if (parsed.design !== undefined) return checkDesign(SUBJECTS.paxos, parsed.design, parsed.record);
  else if (parsed.protocol === 'two-phase-commit') return checkTwoPhase();
  else if (parsed.slips.length > 0) printShortestBreak(parsed);
  else return checkInvariants(parsed);
  return 0;
}

/** Returns an error message if the arguments are invalid. */
function parse(args: string[]): Arguments | string {
  try {
    const { values } = parseArgs({ args, options: OPTIONS });
    const { protocol, design, record, help, numbers: highest = '3' } = values;
    if (protocol !== 'paxos' && protocol !== 'raft' && protocol !== 'two-phase-commit')
      return '--protocol must be paxos, raft or two-phase-commit.';
    if (protocol !== 'paxos' && (values.numbers ?? values.slip) !== undefined) {
      return '--numbers and --slip apply only to Paxos.';
    }
    if (record !== undefined && (design === undefined || protocol !== 'paxos'))
      return '--record applies only to --design, and only to Paxos.';
    if (design !== undefined) {
      if (protocol === 'two-phase-commit' || (values.numbers ?? values.slip) !== undefined)
        return "--design can't be combined with --numbers, --slip or two-phase commit.";
      const { name, workshop } = SUBJECTS[protocol];
      const [fault] = readDesign<Design>(workshop, design).faults;
      if (fault !== undefined)
        return `--design: "${fault}" is not one of the choices for ${name} below, or repeats a line.`;
    }
    const numbers = /^\d+$/.test(highest) ? Number(highest) : 0;
    if (numbers < 1 || numbers > MAX_NUMBERS) return `--numbers must be an integer from 1 to ${MAX_NUMBERS}.`;
    const ids = values.slip?.split(',') ?? [];
    const unknown = ids.find((id) => !isSlipId(id));
    if (unknown !== undefined) return `--slip: unknown rule "${unknown}".`;
    if (new Set(ids).size < ids.length) return '--slip: list each rule only once.';
    return { protocol, numbers, slips: ids.filter(isSlipId), design, record, help };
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
  return printFailure(`${invariant} fails: ${detail}`, trace);
}

function checkTwoPhase(): number {
  const { states, steps, forbidden, failure } = exploreTwoPhase(3);
  console.log(`Two-phase commit, 3 resource managers\n${n(states)} distinct states, ${n(steps)} steps`);
  if (failure !== null) return printFailure(failure.problem, failure.trace);
  console.log(`Every step was judged correct, and ${n(forbidden)} forbidden moves were judged unsafe.`);
  console.log('In every state, atomicity and validity hold.');
  return 0;
}

function printFailure(problem: string, trace: readonly string[]): number {
  console.error(`\n${problem}\nafter ${trace.length} steps:`);
  trace.forEach((step, i) => {
    console.error(`${String(i + 1).padStart(4)}  ${step}`);
  });
  return 1;
}

const n = (count: number) => String(count).replace(/\B(?=(\d{3})+$)/g, ',');

function summary(numbers: number, { states, steps, depth, acts, growths, failure }: Exploration): readonly string[] {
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
