/** The steps and the table of “Why?”. */
import { isDeepStrictEqual as same } from 'node:util';
import type { Account } from '#shared/protocols/paxos/account/account.ts';
import type { BrokenLink } from '#shared/protocols/paxos/account/links.ts';
import type { ProofStep, Witness } from '#shared/protocols/paxos/account/witness.ts';
import type { Pair } from '#shared/protocols/paxos/letters.ts';
import type { Row, Table } from '#shared/protocols/paxos/table/table.ts';
import { lettersIn, ordersIn } from '../naive/history.ts';
import { reportsHeld } from '../naive/officer-rules.ts';
import { areVotes, isPair, isSameSet, letterOf, type Facts, type Proposal } from './facts.ts';
import { slipsOf } from './grades.ts';
import type { Statements } from './statement.ts';

type Failure = NonNullable<Account['failure']>;

export function* witnessStatements(facts: Facts, { failure }: Account, witness: Witness | null): Statements {
  yield ['There is a proof exactly if there is a cause', (witness !== null) === Boolean(failure?.causes.length)];
  if (witness === null || failure === null) return;
  const { steps, table } = witness;
  const story =
    failure.kind === 'split' ? /^chosen (moves link )+chosen-too$/ : /^(nothing-)?chosen (moves link )+attack$/;
  yield [
    'The proof tells the choice, each move with its link, and the result',
    story.test(steps.map(({ type }) => type).join(' ')),
  ];
  const told = steps.flatMap((step) => (step.type === 'moves' ? step.links : []));
  yield [
    'The proof names the failure’s causes',
    isSameSet(
      told.map(({ cause }) => cause),
      failure.causes,
    ),
  ];
  for (const [i, step] of steps.entries()) {
    yield* stepStatements(facts, failure, step, steps[i - 1]);
    yield* focusStatements(facts, table, step);
  }
  for (const row of table) yield* rowStatements(facts, failure, row);
}

function* stepStatements(facts: Facts, failure: Failure, step: ProofStep, previous?: ProofStep): Statements {
  if (step.type === 'nothing-chosen') yield ['Nothing was chosen', facts.chosen.length === 0];
  if (step.type === 'attack') yield ['The attack is the failure', same(step.failure, failure)];
  if (step.type === 'link') {
    const isBroken = previous?.type === 'moves' && previous.links.every(({ link }) => link === step.link);
    yield ['A link is explained after the moves that broke it', isBroken];
  }
  if (step.type !== 'chosen' && step.type !== 'chosen-too') return;
  const { pair, voters } = step;
  yield [
    'Those generals accepted the proposal, and are a majority',
    areVotes(facts, pair, voters) && voters.length >= facts.quorum,
  ];
  if (failure.kind !== 'split') return;
  const [earlier, later] = [failure.kept, failure.rival].sort((a, b) => a.seq - b.seq);
  yield ['The proof tells the split’s two choices in order', isPair(pair, step.type === 'chosen' ? earlier : later)];
  if (step.type === 'chosen') return;
  const { blameless, carriedInto } = step;
  if (blameless !== null)
    yield ['The officer had every right to propose that time', isBlameless(facts, blameless), blameless.seq];
  if (carriedInto !== null)
    yield [
      'Reports carried the stray time into that round',
      isPair(carriedInto, failure.rival) && isCarried(facts, failure.stray, carriedInto),
    ];
}

function isBlameless({ proposals, violations, eventAt }: Facts, { seat, seq, n, value }: Proposal): boolean {
  const isSent = proposals.some((one) => same(one, { seat, n, value, seq }));
  const unsafe = violations.filter(({ by, severity }) => by === seat && severity === 'unsafe');
  return isSent && !unsafe.some((one) => one.seq <= seq && letterOf(eventAt(one.seq))?.n === n);
}

/** Whether a chain of reports, each of the same time, leads from one proposal to a later one. */
function isCarried(facts: Facts, from: Pair | null, into: Pair): boolean {
  return facts.proposals
    .filter((proposal) => isPair(proposal, into))
    .flatMap(({ seat, seq, n }) => [...reportsHeld(facts.before(seq), seat, n).values()])
    .filter((report) => report?.value === into.value && report.n < into.n)
    .some((report) => isPair(report, from) || isCarried(facts, from, report));
}

function* focusStatements(facts: Facts, table: Table, step: ProofStep): Statements {
  const hasRow = (n: number): boolean => table.some((row) => row.n === n);
  const pointed = [...step.rounds, ...(step.n === undefined ? [] : [step.n])];
  yield ['The table has the rounds that a step points at', pointed.every(hasRow)];
  const cells = table.filter(({ n }) => step.rounds.includes(n)).flatMap((row) => row.cells);
  yield [
    'The table has the cells that a step outlines',
    step.generals.every((seat) => cells.some(({ general }) => general === seat)),
  ];
  if ('voters' in step) {
    const rows = table.filter((row) => isPair(row, step.pair) && (row.verdict === 'chosen' || row.verdict === 'clash'));
    const accepted = rows.flatMap((row) => row.cells).filter(({ state }) => state === 'accepted');
    yield [
      'The table shows a choice with its voters',
      step.voters.every(({ seat }) => accepted.some(({ general }) => general === seat)),
    ];
  }
  if (step.type !== 'moves') return;
  const isRound = (n: number | undefined): n is number => ordersIn(facts.history).some((letter) => letter.n === n);
  for (const link of step.links)
    yield [
      'The table has the rounds that a move’s sentence names',
      numbersOf(link).filter(isRound).every(hasRow),
      link.slip.seq,
    ];
}

function numbersOf({ link, slip, promised }: BrokenLink): readonly (number | undefined)[] {
  const { request, letter, owed, ignored, claim } = slip;
  const hidden = link === 'true-reports' ? owed?.accepted?.n : undefined;
  return [request?.n, letter?.n, promised, hidden, ignored?.pair.n, claim?.pair.n];
}

function* rowStatements(facts: Facts, failure: Failure, row: Row): Statements {
  const { n, value, officer, verdict, broke, cells } = row;
  const letters = ordersIn(facts.history).filter((one) => one.n === n && (value === null || one.value === value));
  const senders = letters.map(({ from }) => from);
  // A round that several officers used may be shown as nobody's.
  const isShared = new Set(ordersIn(facts.history).flatMap((one) => (one.n === n ? one.from : []))).size > 1;
  yield ['A row is a round of that officer', officer === null ? isShared : senders.includes(officer)];
  if (verdict !== undefined) yield ['A row that is called chosen was', facts.chosen.some((pair) => isPair(pair, row))];
  const slips = failure.causes.flatMap(slipsOf);
  if (broke !== undefined)
    yield ['Only a cause marks an officer', slips.some(({ by, rule }) => by === (officer ?? by) && rule === broke)];
  const promises = lettersIn(facts.history).filter((letter) => letter.kind === 'promise' && letter.n === n);
  for (const cell of cells) {
    const { general, state, promise } = cell;
    const vote = facts.votes.find((one) => one.general === general && isPair(one, row));
    if (state === 'accepted') yield ['A cell shows an acceptance that was made', vote !== undefined];
    else yield ['A cell hides no acceptance from before the failure', vote === undefined || vote.seq > failure.seq];
    if (promise?.report !== undefined) {
      const isSent = promises.some(({ from, accepted }) => from === general && isPair(accepted, promise.report));
      yield ['A cell shows a report that was sent', isSent];
    }
    if (cell.broke !== undefined)
      yield ['Only a cause marks a general', slips.some(({ by, rule }) => by === general && rule === cell.broke)];
  }
}
