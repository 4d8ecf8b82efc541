/** Finds the wrong moves that the referee blocked. They aren't in the game's record, but the players' pages reported them. */
import { personSeated, type GameEvent } from '#shared/engine/game/events.ts';
import { evolve, newGame, applyToViews } from '#shared/engine/game/evolve.ts';
import type { GameHeader } from '#shared/engine/game/header.ts';
import type { SessionRecord } from '#shared/engine/game/record.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { RuleId } from '#shared/engine/game/verdict.ts';
import type { HelpReceived, Member } from '#shared/engine/room/events.ts';
import { markingProtocolOf, playedIn, type ClassProtocols, type PlayedProtocol } from '../../base/protocol.ts';

export interface BlockedMove {
  /** In a game of many instances, the one that the move belongs to. */
  readonly instance?: number;
  /** The last event of the game, or of that instance, before the attempt. */
  readonly seq: number;
  readonly seat: Seat;
  readonly rule: RuleId;
}

export function blockedMoves(
  protocols: ClassProtocols,
  record: SessionRecord,
  aids: readonly HelpReceived[],
): readonly BlockedMove[] {
  const protocol = markingProtocolOf(protocols, record.header);
  const { splitting } = protocol.teaching;
  if (splitting === undefined) return blockedIn(protocol, record, aids);
  const instances = playedIn(protocols, record.header).instances(record);
  return instances.flatMap((one, i) =>
    blockedIn(protocol, one, splitting.aidsAt(record, aids, i + 1)).map((move) => ({ instance: i + 1, ...move })),
  );
}

function blockedIn(
  protocol: PlayedProtocol,
  record: SessionRecord,
  aids: readonly HelpReceived[],
): readonly BlockedMove[] {
  if (aids.length === 0) return [];
  const header = record.header as GameHeader;
  const { faultOf, moveIn } = protocol.teaching.marking;
  const state = newGame(protocol, header);
  const views = protocol.outline
    .seats(header.armies)
    .map((seat) => protocol.newView(protocol.playerHeader(header, seat), seat));
  const players = new Map<Seat, Member | null>();
  const blocked = new Set<BlockedMove>();
  /** Each seat's last attempt, until its next move. */
  const pending = new Map<Seat, BlockedMove>();

  for (const event of record.events as readonly GameEvent[]) {
    if (event.type === 'seated') players.set(event.seat, personSeated(event));
    const reported = aids.filter(({ seq }) => seq === event.seq);
    for (const view of views) {
      const { seat } = view;
      const attempt = pending.get(seat);
      const move = attempt && moveIn(event, view);
      if (move) {
        // Pages report warnings and blocks alike. If the player went ahead, the move wasn't blocked, and is in the record.
        if (faultOf(view, move) === attempt.rule) blocked.delete(attempt);
        pending.delete(seat);
      }
      applyToViews(protocol, state.referee, [view], event);
      for (const { member, aid, seq } of reported) {
        const rule = aid.type === 'stopped' && member === players.get(seat) ? faultOf(view, aid.command) : null;
        const last = pending.get(seat);
        if (rule === null || (last?.seq === seq && last.rule === rule)) continue;
        const next = { seq, seat, rule };
        blocked.add(next);
        pending.set(seat, next);
      }
    }
    evolve(protocol, state, event);
  }
  return [...blocked];
}
