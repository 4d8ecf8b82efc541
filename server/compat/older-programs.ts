/** Wraps a room's handlers to tell older programs when the room plays a game that they don't know. */
import { secondEditionIn, UNCHECKED_ATTACK } from '../../shared/compat/march/protocol.ts';
import { ROOM_HANDLERS } from '../../shared/host/requests/room-requests.ts';
import type { Room } from '../../shared/host/room/room.ts';
import type { Member } from '../../shared/engine/room/events.ts';
import { sameName } from '../../shared/engine/room/names.ts';
import { refused, type Refused } from '../../shared/wire/refusal.ts';
import { BATTLES_SINCE, LONG_LETTERS_SINCE } from '../../shared/compat/wire/versions.ts';
import { newToken } from '../system/random-ids.ts';
import type { Handlers, Caller } from '../socket/caller.ts';
import { JOIN_HANDLERS } from '../socket/handlers/join.ts';

/** An older bot has no message for this refusal but prints its parameters, so the advice goes in one. */
const ADVICE = 'This program cannot play what the room is set to. Ask the host to choose One battle, with Paxos.';
const NIGHT_ADVICE =
  'This night began with newer rules for the turncoat. Take a seat once it is over, and the next will have the rules that this program knows.';

export const OLD_PROGRAM_HANDLERS = {
  look: async (caller, request) => {
    const answer = await JOIN_HANDLERS.look(caller, request);
    const room = answer.ok ? caller.deps.rooms.running(request.code) : null;
    if (room?.state.class === null && (caller.isTooOldFor(room.state.settings) || caller.givesUpIn(room)))
      room.turnedAway.add(caller);
    return answer;
  },

  join: async (caller, request) => {
    const answer = await JOIN_HANDLERS.join(caller, request);
    const room = caller.deps.rooms.running(request.code);
    if (answer.ok || room?.state.class !== null) return answer;
    if (answer.code === 'old-version') return turnAway(caller, room);
    // A bot exits when it is turned away, and is started again with the same name and a new token.
    const former = [...room.turnedAway.unseated].find((one) =>
      sameName(room.members.names.get(one) ?? '', request.name),
    );
    if (answer.code !== 'name-taken' || former === undefined) return answer;
    room.turnedAway.unseated.delete(former);
    await arrangeFor(room, former, 'leave');
    return JOIN_HANDLERS.join(caller, request);
  },

  enter: async (caller, request) => {
    const result = await ROOM_HANDLERS.enter(caller, request);
    const room = caller.deps.rooms.running(request.code);
    const member = room?.state.class === null ? room.memberWith(caller.deps.tokenHash(request.token)) : null;
    if (room === null || member === null) return result;
    if (typeof result === 'function') {
      room.turnedAway.delete(caller);
      room.turnedAway.unseated.delete(member);
      return result;
    }
    if (result.code !== 'old-version') return result;
    // The program can't leave without entering first, so free its seat here. Otherwise the others would wait for its moves.
    if (member !== room.state.host && room.presence.tabsOf(member) === 0) {
      room.turnedAway.unseated.add(member);
      await arrangeFor(room, member, 'stand');
    }
    return turnAway(caller, room);
  },

  arrange: (caller, request) => {
    const { command } = request;
    const room = caller.places.in(request.room)?.room;
    if (command.type === 'leave' && room?.state.class === null && !room.playing && caller.givesUpIn(room))
      room.turnedAway.add(caller);
    if (command.type === 'sit' && newerNightIn(room, caller)?.night === 'turncoat')
      return refused('old-version', { advice: NIGHT_ADVICE });
    // An older bot expects to keep the seat that it names from one single game to the next, as a program does in a battle.
    const namesSeat = command.type === 'sit' && command.seat !== 'any' && command.seat !== 'needed';
    const stays = namesSeat && caller.version < BATTLES_SINCE && room?.state.settings.battle;
    return ROOM_HANDLERS.arrange(caller, stays ? { ...request, command: { ...command, program: true } } : request);
  },

  act: (caller, request) => {
    const night = newerNightIn(caller.places.in(request.room)?.room, caller);
    const { type } = request.command;
    // A program can still be at such a seat, with the token of a page that took it.
    if (night?.night === 'turncoat' && (type === 'accuse' || type === 'ambush'))
      return refused('old-version', { advice: NIGHT_ADVICE });
    if (type !== 'attack' || night === null || night.night === 'turncoat') return ROOM_HANDLERS.act(caller, request);
    const command = { ...request.command, [UNCHECKED_ATTACK]: true };
    return ROOM_HANDLERS.act(caller, { ...request, command });
  },
} satisfies Partial<Handlers>;

/** The running night, if it was dealt before this client came and has rules that it doesn't know. */
function newerNightIn(room: Room | undefined, { version }: Caller): ReturnType<typeof secondEditionIn> {
  return version < LONG_LETTERS_SINCE && room?.playing ? secondEditionIn(room.game?.header) : null;
}

function turnAway(caller: Caller, room: Room): Refused {
  room.turnedAway.add(caller);
  return refused('old-version', { advice: ADVICE });
}

function arrangeFor(room: Room, member: Member, type: 'stand' | 'leave'): Promise<unknown> {
  return new Promise((resolve) => room.arrange(member, newToken(), { type }, resolve));
}
