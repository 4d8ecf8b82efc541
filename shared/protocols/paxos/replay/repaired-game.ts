/** The same game with some acts repaired, as blame replays it (SPEC.md, "Blame"), and with the ending that follows. */
import { isRain } from '#shared/engine/game/events.ts';
import { isDelivered } from '#shared/engine/game/message-log.ts';
import { acceptorOf, proposerOf, type Seat } from '#shared/engine/game/seats.ts';
import { withCorrected } from '#shared/engine/replay/corrected-record.ts';
import type { Claimed, Ordered, ProtocolEvent } from '../events.ts';
import { findingsAsPlayed, repairGame } from '../judge/repair.ts';
import { canProve, believedTime } from '../knowledge.ts';
import { samePair, voteIn } from '../letters.ts';
import { isProtocolEvent, type SessionRecord } from '../play/record.ts';
import { paxosImpossibility } from '../possible.ts';
import { advance, armyKnowsOrWasTold, knowledgeOf, newReferee, type Referee } from '../referee.ts';

/**
 * `seqs` identifies the acts to repair. Blame only asks what is chosen, so it drops the proofs and announcements that no longer
 * hold, and leaves the orders alone. Here the players make those moves with the time that they now know.
 */
export function repairedGame({ header, events }: SessionRecord, seqs: ReadonlySet<number>): SessionRecord {
  const protocol = events.filter(isProtocolEvent);
  const repaired = new Map(
    repairGame(header, protocol, findingsAsPlayed(header, protocol), seqs).events.map((one) => [one.seq, one]),
  );
  const then = newReferee(header);
  const now = newReferee(header);
  const corrected: ProtocolEvent[] = [];
  for (const event of protocol) {
    const lostGrounds = event.type === 'ordered' && isGrounded(then, event) && !isGrounded(now, event);
    advance(then, event);
    const again = (lostGrounds ? undefined : repaired.get(event.seq)) ?? restated(now, event);
    // Repairing a rain event means leaving it out.
    if (again === null || (isRain(event) && seqs.has(event.seq))) continue;
    advance(now, again);
    corrected.push(again);
  }
  return { header, events: withCorrected(events, isProtocolEvent, corrected) };
}

const isGrounded = (referee: Referee, { army, value }: Ordered): boolean =>
  value === null || armyKnowsOrWasTold(referee, army, value);

/** Redoes a claim, announcement or order with the time that its player knows, and keeps possible arrivals. Else null. */
function restated(referee: Referee, event: ProtocolEvent): ProtocolEvent | null {
  const heardBy = (seat: Seat): string | null => believedTime(knowledgeOf(referee, seat));
  if (event.type === 'claimed') return restatedClaim(referee, event);
  if (event.type === 'ordered') {
    const value = heardBy(proposerOf(event.army)) ?? heardBy(acceptorOf(event.army));
    // An army that knows no time gives no order, unless it has an earlier guess to take back.
    return value === null && !referee.orders.get(event.army)?.value ? null : { ...event, value };
  }
  if (event.type === 'sent' && event.letter.kind === 'announce') {
    const value = heardBy(event.letter.from);
    return value === null ? null : { ...event, letter: { ...event.letter, value } };
  }
  const isArrival = event.type === 'delivered' || event.type === 'captured';
  return isArrival && paxosImpossibility(referee.messages, event) === null ? event : null;
}

function restatedClaim(referee: Referee, claim: Claimed): Claimed | null {
  const { messages, chosen, quorum } = referee;
  const pair = chosen.findLast((one) => canProve(knowledgeOf(referee, claim.by), one, quorum));
  if (pair === undefined) return null;
  const evidence = [...messages.letters.values()].filter(
    (letter) => letter.to === claim.by && isDelivered(messages, letter.id) && samePair(voteIn(letter), pair),
  );
  return { ...claim, n: pair.n, value: pair.value, evidence: evidence.map(({ id }) => id) };
}
