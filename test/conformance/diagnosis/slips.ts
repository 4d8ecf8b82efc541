/** The facts that the sentence about one wrong move is made from. */
import { isDeepStrictEqual as same } from 'node:util';
import { isAcceptor, isProposer, proposerOf, type Proposer } from '#shared/engine/game/seats.ts';
import type { Slip } from '#shared/protocols/paxos/account/mistakes.ts';
import { dutyOf } from '../naive/acceptor-state.ts';
import { arrivalsAt, letterIn, ordersIn, type History } from '../naive/history.ts';
import { evidenceOf } from '../naive/knowledge.ts';
import { proposedValues, reportsHeld } from '../naive/officer-rules.ts';
import { isPair, letterOf, moverOf, timeOf, type Facts } from './facts.ts';
import type { Statements } from './statement.ts';

/** The fact without which a rule's sentence could only name the rule. */
const NEEDED: Readonly<Record<string, keyof Slip>> = {
  ...Object.fromEntries(['G1', 'G2', 'G3', 'G4', 'G5', 'G6', 'G8', 'G11', 'L1'].map((rule) => [rule, 'owed'])),
  O1: 'promises',
  O2: 'promises',
  O3: 'ignored',
  O4: 'ignored',
  O5: 'switched',
  O6: 'reuse',
  O7: 'claim',
  O8: 'value',
  X1: 'value',
};

/** Each army's officer has every nth number, unless a scene shares them out. */
export const officerFor = ({ header }: Facts, n: number): Proposer => proposerOf(((n - 1) % header.armies) + 1);

export function* slipStatements(facts: Facts, slip: Slip): Statements {
  const { seq, rule, severity, letter, value, owed, request } = slip;
  const event = facts.eventAt(seq);
  const seat = moverOf(event);
  const past = facts.before(seq);
  const isReal = facts.violations.some((one) => one.seq === seq && one.rule === rule && one.severity === severity);
  yield ['The move broke the rule that is named', isReal, seq];
  if (rule in NEEDED) yield ['A slip has the facts that its sentence needs', slip[NEEDED[rule]] !== undefined, seq];
  if (letter !== undefined) yield ['The move sent that letter', same(letter, letterOf(event)), seq];
  if (value !== undefined) yield ['The move was about that time', value === timeOf(event), seq];
  if (request !== undefined) {
    const answered = event?.type === 'answered' ? letterIn(past, event.re) : undefined;
    yield ['The general answered that request', same(request, answered), seq];
  }
  if (owed !== undefined && seat !== undefined && isAcceptor(seat)) {
    const { promised, accepted } = dutyOf(past, seat);
    yield [
      'The general had promised and accepted that',
      owed.promised === promised && isPair(owed.accepted, accepted),
      seq,
    ];
  }
  if (seat !== undefined && isProposer(seat)) {
    yield* proposalStatements(facts, past, seat, slip);
    yield* claimStatements(facts, past, seat, slip);
  }
}

function* proposalStatements(facts: Facts, past: History, officer: Proposer, slip: Slip): Statements {
  const { seq, letter, promises, hasCopy, hasStale, ignored, switched, reuse } = slip;
  if (letter?.kind !== 'accept' && letter?.kind !== 'prepare') return;
  const { n } = letter;
  const reports = reportsHeld(past, officer, n);
  const arrived = arrivalsAt(past, officer).filter((one) => one.kind === 'promise');
  if (promises !== undefined) {
    yield ['The officer held that many promises', promises === reports.size, seq];
    yield ['Those promises were too few', promises < facts.quorum, seq];
  }
  if (hasCopy) yield ['A promise had arrived twice', arrived.filter((one) => one.n === n).length > reports.size, seq];
  if (hasStale) {
    const isStale = arrived.some((one) => one.n !== n && !reports.has(one.from));
    yield ['A promise for another number had arrived', isStale, seq];
  }
  if (ignored !== undefined) {
    const highest = Math.max(...[...reports.values()].map((report) => report?.n ?? 0));
    const promise = letterOf(facts.eventAt(ignored.seq));
    const isHeld = arrived.some((one) => one === promise && one.n === n && one.from === ignored.seat);
    yield ['The officer held the ignored report', isHeld && isPair(promise?.accepted, ignored.pair), seq];
    yield [
      'That report was the highest, and of another time',
      ignored.pair.n === highest && ignored.pair.value !== slip.value,
      seq,
    ];
  }
  if (switched !== undefined) {
    const { before, value } = switched;
    const isBoth = proposedValues(past, officer, n).includes(before) && value === slip.value && value !== before;
    yield ['The officer proposed both times under that number', switched.n === n && isBoth, seq];
  }
  if (reuse !== undefined) {
    const first = ordersIn(past).find((one) => one.n === n);
    const isFirst = first === letterOf(facts.eventAt(reuse.first.seq)) && first?.from === reuse.first.seat;
    yield ['Another officer had used the number first', reuse.n === n && isFirst && first.from !== officer, seq];
    yield ['The number belongs to that officer', reuse.meantFor === officerFor(facts, n), seq];
  }
}

function* claimStatements(facts: Facts, past: History, officer: Proposer, slip: Slip): Statements {
  const { seq, rule, claim, hasCopy } = slip;
  if (hasCopy && (rule === 'O7' || rule === 'O8')) {
    const replies = arrivalsAt(past, officer).filter((one) => 're' in one);
    const kinds = new Set(replies.map(({ from, kind, n }) => `${from} ${kind} ${n}`));
    yield ['A reply had arrived twice', kinds.size < replies.length, seq];
  }
  if (claim === undefined) return;
  const { pair, shown, numbers } = claim;
  const event = facts.eventAt(seq);
  const evidence = evidenceOf(facts.header, past, officer).filter(({ value }) => value === pair.value);
  const generals = new Set(evidence.filter(({ n }) => n === pair.n).map(({ general }) => general));
  yield ['The officer claimed that proposal', event?.type === 'claimed' && isPair(event, pair), seq];
  yield ['The officer knew of that many acceptances', shown === generals.size && shown < facts.quorum, seq];
  yield [
    'The officer knew of acceptances under those numbers',
    numbers.every((n) => evidence.some((one) => one.n === n)),
    seq,
  ];
}
