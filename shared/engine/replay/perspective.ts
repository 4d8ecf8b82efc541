/**
 * A session as one player saw it: the redacted log that its page received, and each event's place in the record. The
 * player's view is a fold of this log alone, live and in the replay.
 */
import { newWatchedGame } from '../diagram/watched-game.ts';
import { newRedactor } from '../game/evolve.ts';
import type { GameHeader, PlayerHeader } from '../game/header.ts';
import type { PlayerEvent } from '../game/redact.ts';
import type { Seat } from '../game/seats.ts';
import type { SessionIndex } from './session-index.ts';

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

/** A record from another program may lack the fields that only a live game needs, such as the players' secrets. */
export function perspectiveOf(index: Pick<SessionIndex, 'protocol' | 'header' | 'events'>, seat: Seat): Perspective {
  const { protocol, header } = index;
  const { referee, judge } = newWatchedGame(protocol, header);
  const redact = newRedactor(protocol, referee);
  const events: PlayerEvent[] = [];
  const seqs: number[] = [];
  for (const event of index.events) {
    const seen = redact(event, { role: 'player', seat });
    judge(event);
    if (seen === null) continue;
    events.push(seen as PlayerEvent);
    seqs.push(event.seq);
  }
  return { header: protocol.playerHeader({ level: 'exam', ...header } as GameHeader, seat), seat, events, seqs };
}
