import { isRain } from '#shared/engine/game/events.ts';
import type { ProtocolEvent } from '../events.ts';
import { isExcused, type Finding, type Violation } from '../finding.ts';
import { advance, findingsOnAct, newReferee, type Referee } from '../referee.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { RuleSettings } from '../settings.ts';
import { unprovenOrders } from './battle.ts';

export interface RefereedGame {
  readonly referee: Referee;
  /** All violations, ordered by seq and then as in the table of rules. */
  readonly violations: readonly Violation[];
}

export function review(settings: RuleSettings, events: readonly ProtocolEvent[]): RefereedGame {
  const referee = newReferee(settings);
  const violations: Violation[] = [];
  const ruined = new Set<Seat>();
  for (const event of events) {
    if (isRain(event)) ruined.add(event.by);
    for (const finding of findingsOnAct(referee, event)) {
      const violation = place(finding, event);
      violations.push(isExcused(finding, event, ruined) ? { ...violation, world: true } : violation);
    }
    advance(referee, event);
  }
  violations.push(...unprovenOrders(referee));
  return { referee, violations: violations.sort((a, b) => a.seq - b.seq) };
}

function place({ rule, severity, root }: Finding, event: ProtocolEvent): Violation {
  return { seq: event.seq, by: actorOf(event), rule, severity, root };
}

function actorOf(event: ProtocolEvent): Seat {
  if (event.type === 'sent') return event.letter.from;
  if ('by' in event) return event.by;
  throw new TypeError(`${event.type} has no actor to judge`);
}
