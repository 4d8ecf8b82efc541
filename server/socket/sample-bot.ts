/**
 * Release 0.10.0 shipped an `examples/bot.ts` that names wire version 2, and people may have copied it. It is served as a
 * program of today's version that plays only Paxos.
 */
import { protocolIdOf, type Named } from '#shared/engine/game/protocol-id.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import type { RequestName } from '#shared/wire/schemas.ts';
import type { Room } from '#shared/host/room/room.ts';
import { newToken } from '../system/random-ids.ts';
import { Caller, type CallerDeps, type Handlers } from './caller.ts';
import type { Socket } from './subscriber.ts';

export const SAMPLE_BOT_VERSION = 2;

const REQUESTS: readonly RequestName[] = ['look', 'join', 'enter', 'arrange', 'act'];

const isPaxos = (named: Named): boolean => protocolIdOf(named) === protocolIdOf({});

export function serveSampleBot(socket: Socket, deps: CallerDeps): Caller {
  // The bot doesn't read the room's protocol. It enters again when it reconnects, and is told then.
  socket.onAnyOutgoing((name, view: Named) => {
    if (name === 'room' && !isPaxos(view)) socket.conn.close();
  });
  const checkAccess = (name: RequestName): Refused | null => (REQUESTS.includes(name) ? null : refused('old-version'));
  return new Caller(socket, { ...deps, checkAccess, handlers: asPaxosProgram(deps) });
}

function asPaxosProgram(deps: CallerDeps): Handlers {
  const { handlers } = deps;
  return {
    ...handlers,
    async join(caller, request) {
      const { code } = request;
      const room = await caller.throttle.lookUp(code, () => deps.rooms.find(code), refused('unknown-room', { code }));
      if ('ok' in room) return room;
      return isPaxos(room.state.settings) ? handlers.join(caller, request) : turnAway(caller, room);
    },
    async enter(caller, request) {
      const room = await deps.rooms.find(request.code);
      const member = room?.memberWith(deps.tokenHash(request.token)) ?? null;
      if (room === null || member === null || isPaxos(room.state.settings)) return handlers.enter(caller, request);
      // The bot exits when it is refused. This frees its seat, and its name for the next start.
      await new Promise((resolve) => room.arrange(member, newToken(), { type: 'leave' }, resolve));
      return turnAway(caller, room);
    },
    arrange(caller, { command, ...request }) {
      const sent = command.type === 'sit' ? { ...command, program: true as const } : command;
      return handlers.arrange(caller, { ...request, command: sent });
    },
  };
}

function turnAway(caller: Caller, room: Room): Refused {
  room.turnedAway.add(caller);
  return refused('old-version');
}
