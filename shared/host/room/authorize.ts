/** Checks a member's game command. Its actor follows from the member's role in the room, never from the request. */
import * as v from 'valibot';
import type { Actor, Move } from '../../engine/game/commands.ts';
import type { Refusal } from '../../engine/game/refusal.ts';
import type { Member } from '../../engine/room/events.ts';
import { seatOf } from '../../engine/room/parts/members.ts';
import type { RoomState } from '../../engine/room/state.ts';
import { refused, type Refused } from '../../wire/refusal.ts';
import type { WireCommand } from '../../wire/schemas.ts';
import type { Hosting } from '../../engine/room/hosting.ts';

/** Null if the move fits the protocol's schema. The wire's schema checks only that a move has a type. */
export function faultInMove(hosting: Hosting, move: Move, request: 'act' | 'arrange'): Refused | null {
  const { issues } = v.safeParse(hosting.move, move, { abortEarly: true });
  if (issues === undefined) return null;
  const path = [request === 'act' ? 'command' : 'command.command', v.getDotPath(issues[0]) ?? []].flat().join('.');
  return refused('bad-request', { request, at: path.slice(0, 60) });
}

export function actorFor(room: RoomState, member: Member, command: WireCommand): Actor | Refused {
  const seat = seatOf(room, member);
  // A solo player keeps nobody waiting, and so may control game time.
  const alone = room.attempt !== null && (seat !== null || member === room.red);
  switch (command.type) {
    case 'resume':
      // The class resumes time for all its rooms together.
      if (member === room.host && room.frozen !== null) return refused('frozen');
      return member === room.host || alone ? { role: 'host' } : notYours(command);
    case 'pause':
    case 'dawn':
      return member === room.host || alone ? { role: 'host' } : notYours(command);
    case 'end':
      return member === room.host ? { role: 'host' } : notYours(command);
    case 'capture':
    case 'hold':
    case 'release':
    case 'delay':
    case 'copy':
    case 'raid':
    case 'recover':
      if (member === room.red) return { role: 'red' };
      // A host who plays must not see or touch the messengers in the valley.
      return member === room.host && seat === null ? { role: 'host' } : notYours(command);
    default:
      if (seat === null) return refused(room.partners.has(member) ? 'partner-writes' : 'no-seat');
      return room.chairs.get(seat)?.bot === true ? refused('bot-plays') : { role: 'player', seat };
  }
}

function notYours({ type }: WireCommand): Refused {
  return refused('not-your-act', { act: type });
}

/** A refusal must not tell a player where a letter is, or whether it exists. */
export function redactRefusal({ code, params }: Refusal): Refused {
  if (code !== 'not-addressee' && code !== 'not-delivered') return refused(code, params);
  return refused('letter-unknown', { id: params['id'] ?? '' });
}
