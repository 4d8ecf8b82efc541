/**
 * npm run explore -- [--protocol NAME] [--numbers N] [--slip ID[,ID…]] [--design LINE=CHOICE[,…]]
 *
 * Checks every reachable state of a small game. Exit code 1: an invariant failed. Exit code 2: invalid arguments.
 */
import { writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { explore, type Exploration } from './explorers/paxos/explore.ts';
import { MOST_NUMBERS, SETTINGS } from './explorers/paxos/setting.ts';
import { isSlipId, SLIPS, type SlipId } from './explorers/paxos/slips/id.ts';
import { shortestBreak } from './explorers/paxos/slips/shortest-break.ts';
import {
  attackOn,
  BALLOTS,
  CHOICES,
  outageOf,
  readDesign,
  writeDesign,
  type Design,
} from '../shared/paxos/puzzles/design.ts';
import { puzzles } from '../shared/paxos/puzzles/model.ts';
import { timesChosen, type Position } from '../shared/paxos/puzzles/position.ts';
import { finish, search } from '../shared/puzzles/search.ts';
import { RECORD_FORMAT } from '../shared/game/header.ts';
import type { Header } from '../shared/paxos/play/header.ts';
import { writeRecord } from '../shared/game/record.ts';
import { explore as exploreTwoPhase } from './explorers/two-phase-commit.ts';

const USAGE = `usage: npm run explore -- [--numbers N]
       npm run --silent explore -- [--numbers N] --slip ID[,ID…] > FILE.jsonl
       npm run --silent explore -- --design LINE=CHOICE[,…] [--record FILE.jsonl]
       npm run explore -- --protocol two-phase-commit

Checks every reachable state of Paxos with three acceptors, two values and proposal numbers 1 to N,
or of two-phase commit with three resource managers.

Options:
  --protocol P   paxos (default) or two-phase-commit
  --numbers N    The highest proposal number, from 1 to ${MOST_NUMBERS} (default: 3)
  --slip ID      Allow one violation of each listed rule, and print the shortest game that breaks agreement as a record
  --design D     Attack a design from the workshop, given as the lines that differ from Paxos, and end with a line of JSON
  --record FILE  With --design, write the shortest attack as a record
  --help         Show this help

Rules: ${SLIPS.join(' ')}
(G1-odd is a lower promise while the notebook still shows the higher one.)

Lines of a design, with the choice of Paxos first:
${Object.entries(CHOICES)
  .map(([line, choices]) => `  ${line}=${choices.join('|')}`)
  .join('\n')}`;

const OPTIONS = {
  protocol: { type: 'string', default: 'paxos' },
  numbers: { type: 'string' },
  slip: { type: 'string' },
  design: { type: 'string' },
  record: { type: 'string' },
  help: { type: 'boolean', default: false },
} as const;

interface Arguments {
  readonly protocol: 'paxos' | 'two-phase-commit';
  readonly numbers: number;
  readonly slips: readonly SlipId[];
  readonly design: Design | null;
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
  else if (parsed.design !== null) return checkDesign(parsed.design, parsed.record);
  else if (parsed.protocol === 'two-phase-commit') return checkTwoPhase();
  else if (parsed.slips.length > 0) printShortestBreak(parsed);
  else return checkInvariants(parsed);
  return 0;
}

/** Returns an error message if the arguments are invalid. */
function parse(args: string[]): Arguments | string {
  try {
    const { values } = parseArgs({ args, options: OPTIONS });
    const { protocol, numbers: highest = '3' } = values;
    if (protocol !== 'paxos' && protocol !== 'two-phase-commit') return '--protocol must be paxos or two-phase-commit.';
    if (protocol !== 'paxos' && (values.numbers ?? values.slip) !== undefined) {
      return '--numbers and --slip apply only to Paxos.';
    }
    const { design, faults } = readDesign(values.design ?? '', CHOICES);
    if (values.design === undefined && values.record !== undefined) return '--record applies only to --design.';
    if (values.design !== undefined && (protocol !== 'paxos' || (values.numbers ?? values.slip) !== undefined)) {
      return "--design can't be combined with --numbers, --slip or another protocol.";
    }
    if (faults[0] !== undefined) return `--design: "${faults[0]}" is not one of the choices below, or repeats a line.`;
    const numbers = /^\d+$/.test(highest) ? Number(highest) : 0;
    if (numbers < 1 || numbers > MOST_NUMBERS) return `--numbers must be an integer from 1 to ${MOST_NUMBERS}.`;
    const ids = values.slip?.split(',') ?? [];
    const unknown = ids.find((id) => !isSlipId(id));
    if (unknown !== undefined) return `--slip: unknown rule "${unknown}".`;
    if (new Set(ids).size < ids.length) return '--slip: list each rule only once.';
    const { record, help } = values;
    return {
      protocol,
      numbers,
      slips: ids.filter(isSlipId),
      design: values.design === undefined ? null : design,
      record,
      help,
    };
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

/** An unsafe design is an answer, not a failure. A search that reaches its limit gives null. */
function checkDesign(design: Design, file: string | undefined): number {
  const attack = attackOn(design);
  const split = finish(search(puzzles, attack));
  const outage = finish(search(puzzles, outageOf(attack, 1)));
  console.log(
    `${writeDesign(design) || 'Paxos'}: 3 acceptors, up to ${BALLOTS} ballots, ${n(split.searched)} positions`,
  );
  if (split.kind === 'win') {
    const positions = puzzles.positionsOf(attack, split.moves);
    for (const [i, position] of positions.slice(1).entries())
      console.log(`${String(i + 1).padStart(4)}  ${moveText(position)}`);
    try {
      if (file !== undefined && puzzles.recordOf)
        writeFileSync(file, writeRecord(puzzles.recordOf(attack, positions, 'design')));
    } catch (error) {
      console.error(`Cannot write the record: ${(error as Error).message}`);
      return 2;
    }
  } else if (file !== undefined) console.error('No attack was found, so no record was written.');
  const holds = { win: false, none: true, limit: null };
  console.log(JSON.stringify({ safe: holds[split.kind], survivesOneDown: holds[outage.kind] }));
  return 0;
}

function moveText(position: Position): string {
  if (position.last === null) return '';
  const { move, request, reply, proposed, chose } = position.last;
  const [officer, general] = [`P${move.officer ?? ''}`, `A${move.general ?? ''}`];
  if (move.kind === 'raid') return `${move.general === undefined ? officer : general} crashes and restarts`;
  if (move.kind === 'start') return `${officer} starts a round`;
  const report = reply?.kind === 'promise' && reply.accepted ? `(${reply.accepted.n}, ${reply.accepted.value})` : '';
  const asked =
    request?.value === null ? `prepare(${request.n})` : `accept(${request?.n ?? ''}, ${request?.value ?? ''})`;
  return [
    request === undefined
      ? `${officer} gets an earlier promise${report} of ${general} again`
      : `${general} answers ${asked} from ${officer} with ${reply?.kind ?? ''}${report}`,
    ...(proposed === undefined ? [] : [`${officer} proposes ${proposed.value}`]),
    ...(chose === undefined ? [] : [`chosen: ${timesChosen(position).join(' and ')}`]),
  ].join('; ');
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
