/** The causes of a lost army, tested by taking the wrong moves out of the record (SPEC.md, "The cause of a lost army"). */
import type { Seat } from '#shared/engine/game/seats.ts';
import type { LostArmy } from '#shared/protocols/paxos/account/lost-army.ts';
import type { Mistake } from '#shared/protocols/paxos/account/mistakes.ts';
import type { Ordered, ProtocolEvent } from '#shared/protocols/paxos/events.ts';
import { letterIn, votesIn, type History } from '../naive/history.ts';
import { armyKnowsOrWasTold, knowsOrWasTold, proves } from '../naive/knowledge.ts';
import { isPair, letterOf, moverOf, playersOf, timeOf, type Facts } from './facts.ts';
import { slipsOf } from './grades.ts';
import type { Statements } from './statement.ts';

export function* lostArmyStatements(facts: Facts, failure: LostArmy): Statements {
  const { causes, army, seat, value } = failure;
  const order = facts.orders.find(({ seq }) => seq === failure.seq);
  yield ['That player gave the army that order', order?.army === army && order.by === seat && order.value === value];
  if (order === undefined || facts.header.letters === 'announcements') return;
  const isProved = restsOnProof(facts, order);
  yield ['Somebody is blamed unless the order rested on real proof', causes.length > 0 !== isProved];
  if (causes.length === 0) return;
  const isIn = (moves: readonly Mistake[]) => (seq: number) => moves.flatMap(slipsOf).some((one) => one.seq === seq);
  yield ['Without the causes, the army has no reason for its order', !isOrderedWithout(facts, order, isIn(causes))];
  for (const cause of causes) {
    const hasPart = slipsOf(cause).some(({ seq }) => leadsTo(facts, seq, order));
    yield ['Each cause led to the army’s order', hasPart, cause.seq];
  }
}

/** Whether the army still has grounds for its order once every guess and every false report is taken out. */
export const restsOnProof = (facts: Facts, order: Ordered): boolean => isOrderedWithout(facts, order, () => true);

/**
 * Replays the game up to an order. At the events that `isCorrected` selects, nobody guesses, and a report of a vote that was
 * never cast is left out. Any other guess stays. A player who had grounds for an announcement makes it only if they still do.
 */
function isOrderedWithout(facts: Facts, order: Ordered, isCorrected: (seq: number) => boolean): boolean {
  const { header } = facts;
  const { army, value } = order;
  const replay: ProtocolEvent[] = [];
  for (const event of facts.before(order.seq)) {
    const letter = letterOf(event);
    if (event.type === 'delivered' && letterIn(replay, event.letter) === undefined) continue;
    if (letter?.kind === 'promise' && isCorrected(event.seq) && isInvented(facts, event)) {
      replay.push({ ...event, reply: { ...letter, accepted: null } });
    } else if (letter?.kind !== 'announce' || knowsOrWasTold(header, replay, letter.from, letter.value)) {
      replay.push(event);
    } else if (isGuess(facts, event) && !isCorrected(firstAnnouncement(facts, event))) {
      replay.push(event);
    }
  }
  const isOwnGuess = !armyKnowsOrWasTold(header, facts.before(order.seq), army, value);
  return isOwnGuess ? !isCorrected(order.seq) : armyKnowsOrWasTold(header, replay, army, value);
}

function isInvented(facts: Facts, event: ProtocolEvent): boolean {
  const { from, accepted } = letterOf(event);
  return !votesIn(facts.before(event.seq)).some((vote) => vote.general === from && isPair(vote, accepted));
}

const isGuess = (facts: Facts, event: ProtocolEvent): boolean =>
  !knowsOrWasTold(facts.header, facts.before(event.seq), moverOf(event), timeOf(event));

/** The referee reports an unproven announcement only at its first letter. */
function firstAnnouncement({ history }: Facts, event: ProtocolEvent): number {
  const isSame = (one: ProtocolEvent): boolean => moverOf(one) === moverOf(event) && timeOf(one) === timeOf(event);
  return history.find((one) => letterOf(one)?.kind === 'announce' && isSame(one))?.seq ?? event.seq;
}

/** Whether a move is the order itself, or began a chain of letters about the order's time that reached the army before it. */
function leadsTo(facts: Facts, seq: number, order: Ordered): boolean {
  const event = facts.eventAt(seq);
  const first = letterOf(event);
  const isReport = first?.kind === 'promise' && first.accepted?.value === order.value;
  if (!isReport && (first?.kind !== 'announce' || first.value !== order.value)) return seq === order.seq;
  const misled = new Set<Seat>(isReport ? [] : [first.from]);
  const reached = new Set<Seat>();
  const chain = new Set([first.id]);
  const later: History = facts.before(order.seq).filter((one) => one.seq > seq);
  for (const one of later) {
    const letter = letterOf(one);
    if (letter?.kind === 'announce' && letter.value === order.value && misled.has(letter.from)) chain.add(letter.id);
    if (one.type !== 'delivered' || !chain.has(one.letter)) continue;
    const { to } = letterIn(facts.history, one.letter);
    if (
      one.letter === first.id &&
      isReport &&
      !proves(facts.header, facts.before(order.seq), to, first.accepted.n, order.value)
    )
      continue;
    misled.add(to);
    reached.add(to);
  }
  return playersOf(order.army).some((seat) => reached.has(seat));
}
