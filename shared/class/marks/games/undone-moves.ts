/** Finds who kept a game waiting. Only they count as missing it, so a student who was given no move to make loses nothing. */
import { personSeated, type GameEvent } from '#shared/engine/game/events.ts';
import { evolve, newGame, applyToViews } from '#shared/engine/game/evolve.ts';
import type { GameHeader } from '#shared/engine/game/header.ts';
import type { SessionRecord } from '#shared/engine/game/record.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { Member } from '#shared/engine/room/events.ts';
import type { PlayedProtocol } from '../../base/protocol.ts';
import { SHORTEST_ACTIVITY_MS } from '../../meetings/participation/counting.ts';

/** The people in these seats who left a due move unmade for `SHORTEST_ACTIVITY_MS`, or until a bot covered for them. */
export function playersWhoStalled(
  protocol: PlayedProtocol,
  record: SessionRecord,
  seats: readonly Seat[],
): ReadonlySet<Member> {
  const header = record.header as GameHeader;
  const state = newGame(protocol, header);
  const found = new Set<Member>();
  const followed = [...new Set(seats)].map((seat) => ({
    seat,
    view: protocol.newView(protocol.playerHeader(header, seat), seat),
    player: null as Member | null,
    dueSince: null as number | null,
  }));
  for (const event of seats.length === 0 ? [] : (record.events as readonly GameEvent[])) {
    for (const one of followed) {
      const { seat, view, player, dueSince } = one;
      const seating = event.type === 'seated' && event.seat === seat ? event : null;
      const isCovered = seating?.bot === true && seating.player === player;
      if (player !== null && dueSince !== null && (isCovered || event.at - dueSince >= SHORTEST_ACTIVITY_MS))
        found.add(player);
      applyToViews(protocol, state.referee, [view], event);
      if (seating !== null) one.player = personSeated(seating);
      const isDue = one.player !== null && protocol.teaching.playing.nextMove(view, event.at) !== null;
      one.dueSince = isDue ? ((seating === null ? dueSince : null) ?? event.at) : null;
    }
    evolve(protocol, state, event);
  }
  return found;
}
