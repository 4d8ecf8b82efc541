/** The first failure, and what holds for the causes of every kind (SPEC.md, "The first failure"). */
import type { Account } from '#shared/protocols/paxos/account/account.ts';
import type { Link } from '#shared/protocols/paxos/account/links.ts';
import type { Ordered } from '#shared/protocols/paxos/events.ts';
import { isCutShort, isStoppedBattle, letterOf, moverOf, type Facts } from './facts.ts';
import { slipsOf } from './grades.ts';
import { lostArmyStatements, restsOnProof } from './lost-army.ts';
import { officerFor } from './slips.ts';
import { splitStatements } from './split.ts';
import type { Statements } from './statement.ts';

type Failure = NonNullable<Account['failure']>;

const BROKEN_BY: Readonly<Record<Link, readonly string[]>> = {
  'enough-promises': ['O1', 'O2'],
  'true-reports': ['G4', 'G5', 'G6'],
  'highest-report': ['O3', 'O4'],
  'promises-kept': ['G3'],
  'one-time': ['O5', 'O6', 'G7', 'G11'],
  proof: ['O7', 'O8', 'X1'],
};

export function* failureStatements(facts: Facts, account: Account): Statements {
  const { failure, isStopped } = account;
  const first = firstFailureIn(facts);
  yield ['The battle is called stopped only if it was', isStopped === isStoppedBattle(facts)];
  yield ['The failure is the first one, and of its kind', failure?.kind === first?.kind && failure?.seq === first?.seq];
  if (failure === null) return;
  yield* causeStatements(facts, account, failure);
  yield* failure.kind === 'split' ? splitStatements(facts, failure) : lostArmyStatements(facts, failure);
}

function firstFailureIn(facts: Facts): Pick<Failure, 'kind' | 'seq'> | undefined {
  const { chosen, orders, quorum } = facts;
  const second = chosen.find(({ value }) => value !== chosen[0]?.value);
  if (second !== undefined) return { kind: 'split', seq: second.seq };
  if (isStoppedBattle(facts)) return undefined;
  const attacks = orders.filter(({ value }) => value !== null);
  const stray = attacks.find(({ value }) => value !== chosen[0]?.value);
  if (stray !== undefined) return { kind: 'astray', seq: stray.seq };
  if (attacks.length >= quorum) return undefined;
  const hasCause = (order: Ordered): boolean => !restsOnProof(facts, order);
  const lone = attacks.find(hasCause) ?? (isCutShort(facts) ? undefined : attacks[0]);
  return lone && { kind: 'alone', seq: lone.seq };
}

function* causeStatements(facts: Facts, { mistakes, rain }: Account, failure: Failure): Statements {
  const { kind, causes, links } = failure;
  // In a game of announcements alone, nobody can have proof, and so a guess breaks no rule.
  if (kind !== 'alone' && facts.header.letters !== 'announcements')
    yield ['A split or a stray attack has a cause', causes.length > 0];
  yield [
    'The causes are listed once each, earliest first',
    causes.every(({ seq }, i) => seq > (causes[i - 1]?.seq ?? 0)),
  ];
  for (const cause of causes) {
    const { seq } = cause;
    yield ['A cause is a mistake or a rain', mistakes.includes(cause) || rain.includes(cause), seq];
    yield ['A cause precedes the failure', seq <= failure.seq, seq];
    yield ['A cause has a link that it broke', links.some((link) => link.cause === cause), seq];
  }
  for (const { link, slip, cause } of links) {
    const { seq, rule } = slip;
    const isOfCause = slipsOf(cause).some((one) => one.seq === seq && one.rule === rule);
    yield ['A link was broken by a cause or its sequel', causes.includes(cause) && isOfCause, seq];
    yield ['The rule that was broken is that link’s', BROKEN_BY[link].includes(rule), seq];
    yield ['A link broke before the failure', seq <= failure.seq, seq];
    const event = facts.eventAt(seq);
    if (rule === 'O6')
      yield [
        'An officer isn’t blamed for using their own number',
        moverOf(event) !== officerFor(facts, letterOf(event)?.n),
        seq,
      ];
  }
}
