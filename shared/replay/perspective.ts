/**
 * A session as one player saw it: the redacted log that its page received, and each event's place in the record. The
 * player's view is a fold of this log alone, live and in the replay.
 */
import { playerHeader, type GameHeader, type PlayerHeader } from '../paxos/play/header.ts';
import { redactForPlayer, type PlayerEvent, type RedactionContext } from '../paxos/play/redact.ts';
import { EMPTY_NOTEBOOK } from '../paxos/notebook.ts';
import type { Seat } from '../game/seats.ts';
import type { SessionIndex } from './session-index.ts';
import { valueAt } from './value-timeline.ts';

/** The data that a player's browser holds of a game. It is enough to replay the player's view. */
export interface PlayerLog {
  readonly header: PlayerHeader;
  readonly seat: Seat;
  readonly events: readonly PlayerEvent[];
}

export interface Perspective extends PlayerLog {
  /** For each event, the seq of the matching event in the record. */
  readonly seqs: readonly number[];
}

export function perspectiveOf(index: SessionIndex, seat: Seat): Perspective {
  const { header, drawing, generals } = index;
  let before = 0;
  const around: RedactionContext = {
    settings: header,
    find: (id) => drawing.posted.get(id)?.letter ?? null,
    notebook: (general) => {
      const pages = generals.get(general);
      return pages === undefined ? EMPTY_NOTEBOOK : valueAt(pages, before).notebook;
    },
  };
  const events: PlayerEvent[] = [];
  const seqs: number[] = [];
  for (const event of index.events) {
    before = event.seq - 1;
    const seen = redactForPlayer(event, seat, around);
    if (seen === null) continue;
    events.push(seen);
    seqs.push(event.seq);
  }
  return { header: playerHeader(asPlayed(header), seat), seat, events, seqs };
}

/** A record from another program may lack fields that only a live game needs. */
function asPlayed(header: SessionIndex['header']): GameHeader {
  return { level: 'exam', wishes: {}, ...header } as GameHeader;
}
