/** The turning points that the ending and the replay tell. */
import type { Account } from '#shared/protocols/paxos/account/account.ts';
import type { TurningPoint } from '#shared/protocols/paxos/account/points.ts';
import type { StallReason } from '#shared/protocols/paxos/account/stalls.ts';
import { arrivalsAt, lettersIn } from '../naive/history.ts';
import { knownTo, proves } from '../naive/knowledge.ts';
import { proposedValues, reportsHeld } from '../naive/officer-rules.ts';
import { areVotes, isPair, isRain, isSameSet, letterOf, moverOf, type Facts } from './facts.ts';
import { slipsOf } from './grades.ts';
import type { Statements } from './statement.ts';

export function* pointStatements(facts: Facts, account: Account): Statements {
  for (const point of new Set([...account.points, ...account.cause])) {
    yield* roundStatements(facts, point);
    yield* faultStatements(facts, account, point);
    if (point.type === 'stall') yield* stallStatements(facts, point.stall);
  }
  const [first] = account.failure?.causes ?? [];
  if (first !== undefined)
    yield ['The first cause is a turning point', account.points.some(({ seq }) => seq === first.seq)];
}

function* roundStatements(facts: Facts, point: TurningPoint): Statements {
  const { seq } = point;
  const { header, chosen, votes } = facts;
  if (point.type === 'chosen') {
    const { pair, before } = point;
    const isThen = chosen.some((one) => isPair(one, pair) && one.seq === seq);
    yield ['Those generals made it chosen at that moment', isThen && areVotes(facts, pair, point.votes), seq];
    const others = chosen.filter((one) => one.seq < seq && one.value !== pair.value).map(({ value }) => value);
    yield [
      'A choice conflicts exactly if another came before it',
      before === null ? others.length === 0 : others.includes(before),
      seq,
    ];
  }
  if (point.type === 'minority') {
    const voters = new Set(votes.filter((vote) => isPair(vote, point.pair)).map(({ general }) => general));
    yield [
      'Only those generals accepted it',
      isSameSet(
        voters,
        point.votes.map(({ seat }) => seat),
      ) && voters.size < facts.quorum,
      seq,
    ];
  }
  if (point.type === 'proposed') {
    const { officer, n, report } = point.ballot;
    const { value } = point;
    yield [
      'The officer proposed that',
      facts.proposals.some((one) => one.seat === officer && isPair(one, { n, value }) && one.seq === seq),
      seq,
    ];
    if (report !== null) {
      const isHeld = arrivalsAt(facts.before(seq), officer).some(({ id }) => id === report.letter.id);
      yield ['The officer adopted a report that they held', isHeld && report.letter.accepted?.value === value, seq];
    }
  }
  if (point.type === 'proved') {
    const { officer, pair } = point.proof;
    yield ['The officer’s letters proved it', proves(header, facts.before(seq + 1), officer, pair.n, pair.value), seq];
    yield ['What was proved was chosen', chosen.some((one) => isPair(one, pair) && one.seq <= seq), seq];
  }
}

function* faultStatements(facts: Facts, { mistakes, rain }: Account, point: TurningPoint): Statements {
  const { seq } = point;
  if (point.type === 'mistake')
    yield ['A point that is called a mistake is one', mistakes.includes(point.mistake), seq];
  if (point.type === 'sequel')
    yield [
      'An honest answer followed a mistake or a rain',
      [...mistakes, ...rain].flatMap(slipsOf).includes(point.slip),
      seq,
    ];
  if (point.type === 'rain') {
    const event = facts.eventAt(seq);
    yield ['Rain erased that notebook', isRain(event) && moverOf(event) === point.seat, seq];
  }
}

function* stallStatements(facts: Facts, stall: StallReason): Statements {
  const { header, history } = facts;
  const { seq } = stall;
  if (stall.type === 'refused') yield ['The general refused', letterOf(facts.eventAt(seq))?.kind === 'reject', seq];
  if (stall.type === 'captured') {
    const isArrived = arrivalsAt(history, stall.letter.to).some(({ id }) => id === stall.letter.id);
    yield ['A letter that is called lost never arrived', !isArrived, seq];
  }
  if (stall.type === 'unproposed') {
    const { officer, n } = stall;
    const isDue = reportsHeld(history, officer, n).size >= facts.quorum;
    yield [
      'The officer could have proposed, and didn’t',
      isDue && proposedValues(history, officer, n).length === 0,
      seq,
    ];
  }
  if (stall.type === 'unannounced') {
    const { officer, value } = stall;
    const isSilent = !lettersIn(history).some(
      (one) => one.kind === 'announce' && one.from === officer && one.value === value,
    );
    yield [
      'The officer could have announced it, and didn’t',
      knownTo(header, history, officer).includes(value) && isSilent,
      seq,
    ];
  }
}
