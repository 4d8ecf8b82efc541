/**
 * The judge (SPEC.md, "The judge"): computes the whole verdict in one pass over a record, in linear time. Only blame
 * replays the game, and it is needed only if agreement is broken.
 */
import { isProtocolEvent, type SessionRecord } from '../play/record.ts';
import { firstKnownAt, type Knowledge } from '../knowledge.ts';
import { agreementHolds, knowledgeOf, type Referee } from '../referee.ts';
import { seatsOf, type Seat } from '#shared/engine/game/seats.ts';
import { classifyGame } from '#shared/engine/game/verdict.ts';
import { battleOutcomeOf } from './battle.ts';
import { blameFor } from './blame.ts';
import { review } from './review.ts';
import type { Outcome, ValueSince, Verdict } from './verdict.ts';

export function judgeRecord({ header, events }: SessionRecord): Verdict {
  const protocol = events.filter(isProtocolEvent);
  const { referee, violations } = review(header, protocol);
  const outcome = outcomeOf(referee);
  return {
    record: header.id,
    outcome,
    quadrant: classifyGame(outcome === 'consensus' ? 'decided' : outcome, violations),
    chosen: referee.chosen,
    knows: bySeat(referee, ({ known }) => firstKnownAt(known)),
    told: bySeat(referee, ({ told }) => firstKnownAt(told)),
    violations,
    blame: outcome === 'broken' ? blameFor(header, protocol, violations) : [],
    battle: battleOutcomeOf(referee),
  };
}

function outcomeOf(referee: Referee): Outcome {
  if (!agreementHolds(referee)) return 'broken';
  return referee.chosen.length > 0 ? 'consensus' : 'undecided';
}

function bySeat(referee: Referee, of: (knowledge: Knowledge) => ValueSince | null): Record<Seat, ValueSince | null> {
  const seats = seatsOf(referee.settings.armies);
  return Object.fromEntries(seats.map((seat) => [seat, of(knowledgeOf(referee, seat))]));
}
