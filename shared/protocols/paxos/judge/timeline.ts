/** The output of `--timeline`: the state of the game after each event. */
import { isProtocolEvent, type SessionRecord } from '../play/record.ts';
import type { ProtocolEvent } from '../events.ts';
import { firstKnownAt } from '../knowledge.ts';
import { advance, findingsOnAct, knowledgeOf, newReferee, type Referee } from '../referee.ts';
import type { RuleId } from '../rules.ts';
import { acceptorOf, seatsOf } from '#shared/engine/game/seats.ts';
import { newChoosableTracker, updateChoosable } from './choosable-tracker.ts';
import type { TimelineEntry } from './verdict.ts';

type State = Omit<TimelineEntry, 'seq' | 'violations'>;

/** Yields the state after each event, one at a time, because the whole timeline may be far larger than the record. */
export function* timeline({ header, events }: SessionRecord): Generator<TimelineEntry> {
  const referee = newReferee(header);
  const tracker = newChoosableTracker();
  const lastOrders = new Map<number, number>();
  for (const event of events)
    if (isProtocolEvent(event) && event.type === 'ordered') lastOrders.set(event.army, event.seq);

  let state: State = {
    duty: dutiesIn(referee),
    chosen: [],
    choosable: tracker.reading,
    knows: knowledgeIn(referee),
  };
  for (const event of events) {
    const violations: RuleId[] = [];
    if (isProtocolEvent(event)) {
      for (const { rule } of findingsOnAct(referee, event)) violations.push(rule);
      advance(referee, event);
      updateChoosable(tracker, referee, event);
      state = after(state, referee, event, tracker.reading);
      if (event.type === 'ordered' && lastOrders.get(event.army) === event.seq && !isJustified(referee, event.army)) {
        violations.push('X1');
      }
    }
    yield { seq: event.seq, ...state, violations };
  }
}

function isJustified({ orders }: Referee, army: number): boolean {
  return orders.get(army)?.justified ?? true;
}

/** Only answers change duties, and what is chosen; only letters that arrive, and votes, change what anyone knows. */
function after(before: State, referee: Referee, { type }: ProtocolEvent, choosable: readonly string[]): State {
  if (type === 'delivered') return { ...before, knows: knowledgeIn(referee) };
  if (type !== 'answered') return { ...before, choosable };
  return {
    duty: dutiesIn(referee),
    chosen: [...referee.chosenValues].sort(),
    choosable,
    knows: knowledgeIn(referee),
  };
}

function dutiesIn({ generals }: Referee): TimelineEntry['duty'] {
  const duties = generals.map(({ acceptor: { promised, accepted } }, i) => [acceptorOf(i + 1), { promised, accepted }]);
  return Object.fromEntries(duties) as TimelineEntry['duty'];
}

function knowledgeIn(referee: Referee): TimelineEntry['knows'] {
  const seats = seatsOf(referee.settings.armies);
  const knows = seats.map((seat) => [seat, firstKnownAt(knowledgeOf(referee, seat).known)?.value ?? null]);
  return Object.fromEntries(knows) as TimelineEntry['knows'];
}
