/** A link to a game that the server holds. The server signs only the game and the view, and the rest goes in the URL. */
import type { GameEvent } from '#shared/engine/game/events.ts';
import type { Protocol } from '#shared/engine/game/protocol.ts';
import { stripPseudonyms } from '#shared/engine/game/record.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import { perspectiveOf } from '#shared/engine/replay/perspective.ts';
import { packLines } from '../packing.ts';
import { queryAndFragment, type Linked } from './lasting-link.ts';

/** The query and fragment of a `/replay/shared` link, for one `seat` or for all. Null if the side line is too long. */
export function expiringLinkTo(protocol: Protocol, game: Linked, grant: string, seat: Seat | null): string | null {
  const { played, line, seq, hidesFuture = false } = game;
  if (seat === null) {
    const lines = line === null ? [] : [packLines([{ ...line, events: line.events.map(stripPseudonyms) }])];
    return queryAndFragment({ ...game, line: lines.length }, [grant, ...lines]);
  }
  if (seq === undefined) return queryAndFragment({}, [grant]);
  // A side line would show what the others did, so the link opens where it branches off. `at` counts the seat's events.
  const events = played.events.slice(0, Math.min(seq, line?.from ?? seq)) as readonly GameEvent[];
  const { seqs } = perspectiveOf({ protocol, header: played.header, events }, seat);
  return queryAndFragment({ seq: seqs.length, hidesFuture }, [grant]);
}
