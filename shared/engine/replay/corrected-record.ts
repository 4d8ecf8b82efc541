import { letterSentBy, type GameEvent } from '../game/events.ts';
import type { RecordEvent } from '../game/record.ts';

/**
 * Merges a protocol's corrected events with the record's other events, such as seatings and messengers. Events keep their
 * seqs, so that one replay position works for both the real and the corrected game.
 */
export function withCorrected(
  events: readonly RecordEvent[],
  isProtocolEvent: (event: RecordEvent) => boolean,
  corrected: readonly RecordEvent[],
): readonly RecordEvent[] {
  const sent = new Set<unknown>(corrected.map((event) => letterSentBy(event as GameEvent)?.id));
  const others = events.filter((event) => !isProtocolEvent(event) && (!('letter' in event) || sent.has(event.letter)));
  return [...corrected, ...others].sort((a, b) => a.seq - b.seq);
}
