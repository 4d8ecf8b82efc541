/** The same game with some acts repaired, as blame replays it (SPEC.md, "Blame"). It is shown beside the real game. */
import { isProtocolEvent, type SessionRecord } from '../play/record.ts';
import { asPlayed, repair } from '../judge/repair.ts';
import { isRain } from '../../game/events.ts';
import type { ProtocolEvent } from '../events.ts';
import { sessionIndexOf, type SessionIndex } from './session-index.ts';

export interface Change {
  readonly seq: number;
  readonly was: ProtocolEvent;
  /** Null if the repair removes the event: the seat stays silent, or the letter is never sent. */
  readonly now: ProtocolEvent | null;
}

export interface RepairedGame {
  /** Events keep the seqs that they have in the record, so that one cursor serves both. */
  readonly index: SessionIndex;
  /** The events that differ, in order: the repaired acts and their consequences. */
  readonly changes: readonly Change[];
}

/** `seqs` identifies the acts to repair. */
export function repairedGame({ header, events }: SessionRecord, seqs: ReadonlySet<number>): RepairedGame {
  const protocol = events.filter(isProtocolEvent);
  // Repaired rain would erase nothing, so it doesn't fall.
  const repaired = repair(header, protocol, asPlayed(header, protocol), seqs).events.filter(
    (event) => !(isRain(event) && seqs.has(event.seq)),
  );
  const bySeq = new Map(repaired.map((event) => [event.seq, event]));
  const changes = protocol.flatMap((was): Change[] => {
    const now = bySeq.get(was.seq) ?? null;
    // An unchanged act is the same object.
    return now === was || (now !== null && JSON.stringify(now) === JSON.stringify(was))
      ? []
      : [{ seq: was.seq, was, now }];
  });
  return { index: sessionIndexOf({ header, events: repaired }), changes };
}
