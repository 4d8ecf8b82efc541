/** A room that also takes hunches, and plays the ladder of missions. The worker for solo games loads it without the class. */
import type { RoomDecision } from '../engine/room/decide.ts';
import type { Member } from '../engine/room/events.ts';
import type { RoomState } from '../engine/room/state.ts';
import type { RoomViewer } from '../host/room/room-view.ts';
import { Room } from '../host/room/room.ts';
import type { UncommittedRoom } from '../host/room/uncommitted-room.ts';
import type { RoomView } from '../wire/room-view.ts';
import { decideHunch, updatesViews, withHunches, type AnyRoomCommand } from './campaign/hunches.ts';
import { withLadder } from './rounds/next-mission.ts';

export class MixedRoom extends Room {
  override viewFor(viewer: RoomViewer): RoomView {
    return withHunches(super.viewFor(viewer), this.state);
  }

  protected override decide(
    pending: UncommittedRoom,
    member: Member,
    command: AnyRoomCommand,
    session: string,
  ): RoomDecision {
    const { protocol, state, game } = pending;
    if (command.type === 'hunch') return decideHunch(state, game?.state, member, command.yes);
    return withLadder(protocol, state, command, session, super.decide(pending, member, command, session));
  }

  protected override changesViews(before: RoomState, after: RoomState): boolean {
    return super.changesViews(before, after) && updatesViews(before, after);
  }
}
