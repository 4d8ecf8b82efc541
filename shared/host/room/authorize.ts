/** Derives a command's actor from the member's role in the room, never from the request. */
import type { Actor } from '../../game/commands.ts';
import type { Refusal } from '../../game/refusal.ts';
import type { Member } from '../../room/events.ts';
import { seatOf, type RoomState } from '../../room/state.ts';
import { refused, type Refused } from '../../wire/refusal.ts';
import type { WireCommand } from '../../wire/schemas.ts';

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
    case 'prepare':
    case 'accept':
    case 'answer':
    case 'write':
    case 'claim':
    case 'announce':
    case 'order':
    case 'choose':
      if (seat === null) return refused(room.partners.has(member) ? 'partner-writes' : 'no-seat');
      return room.chairs.get(seat)?.bot === true ? refused('bot-plays') : { role: 'player', seat };
  }
}

function notYours({ type }: WireCommand): Refused {
  return refused('not-your-act', { act: type });
}

/** A refusal must not tell a player where a letter is, or whether it exists. */
export function toThePlayer({ code, params }: Refusal): Refused {
  if (code !== 'not-addressee' && code !== 'not-delivered') return refused(code, params);
  return refused('letter-unknown', { id: params['id'] ?? '' });
}
