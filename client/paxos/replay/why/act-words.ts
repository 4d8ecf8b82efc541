/** Describes an act of a session, given the seq of its event. */
import type { GameEvent } from '../../../../shared/paxos/play/events.ts';
import type { SessionIndex } from '../../../../shared/paxos/replay/session-index.ts';
import { countUpTo } from '../../../../shared/replay/value-timeline.ts';
import { eventWords } from '../../../words/events.ts';
import type { Cast } from '../../../words/protocol-words.ts';
import paxosWords from '../../words/words.ts';

function eventAt({ events, seqs }: SessionIndex, seq: number): GameEvent | null {
  // Added events come after the original event, and share its seq.
  let at = countUpTo(seqs, seq) - 1;
  while (at > 0 && seqs[at - 1] === seq) at -= 1;
  const event = events[at];
  return event?.seq === seq ? event : null;
}

export function actWordsAt(index: SessionIndex, seq: number, cast: Cast): string {
  const event = eventAt(index, seq);
  if (event === null) return '';
  return eventWords({ ...paxosWords, cast }, event, (id) => index.drawing.posted.get(id)?.letter ?? null) ?? '';
}
