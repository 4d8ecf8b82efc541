/** What rooms and classes send to one socket, as long as it reads what it is sent. */
import type { Socket as BareSocket } from 'socket.io';
import type { Member } from '../../shared/room/events.ts';
import type { Followers, DebriefCursor } from '../../shared/wire/debrief.ts';
import type { RoomView } from '../../shared/wire/room-view.ts';
import type { ClientToServer, LogFrame, OutReason, ServerToClient, VerdictFrame } from '../../shared/wire/wire.ts';
import { isAtServer } from '../system/network-addresses.ts';
import type { Json } from '../../shared/host/base/json-text.ts';
import type { RoomSubscriber } from '../../shared/host/room/room-presence.ts';
import type { ClassSubscriber, Who } from '../../shared/host/class/class-presence.ts';
import { canTakeMore } from './disconnect-slow-clients.ts';

export type Socket = BareSocket<ClientToServer, ServerToClient>;

/** It connects again by itself. Where there are many servers, that is how it finds the one where the others are. */
function goElsewhere({ conn }: Socket): void {
  conn.close();
}

interface Owner {
  /** The room has taken this place away. */
  lose(subscriber: RoomSubscriber): void;
}

/** In a room. A server may have thousands of them: a class, so that none has functions of its own. */
export class RoomSocket implements RoomSubscriber {
  readonly member: Member;
  readonly atServer: boolean;
  readonly #socket: Socket;
  readonly #code: string;
  readonly #mostWaiting: number;
  readonly #owner: Owner;

  constructor(socket: Socket, code: string, member: Member, mostWaiting: number, owner: Owner) {
    this.member = member;
    this.atServer = isAtServer(socket.handshake);
    this.#socket = socket;
    this.#code = code;
    this.#mostWaiting = mostWaiting;
    this.#owner = owner;
  }

  room(view: RoomView): void {
    if (this.#reads()) this.#socket.emit('room', view);
  }

  log(frame: Json): void {
    // The frame's type is that of what it says; it is on its way as text.
    if (this.#reads()) this.#socket.emit('log', frame as unknown as LogFrame);
  }

  verdict(frame: VerdictFrame): void {
    if (this.#reads()) this.#socket.emit('verdict', frame);
  }

  led(cursor: DebriefCursor | null): void {
    if (this.#reads()) this.#socket.emit('led', { room: this.#code, cursor });
  }

  followers(followers: Followers): void {
    if (this.#reads()) this.#socket.emit('followers', { room: this.#code, ...followers });
  }

  out(reason: OutReason): void {
    this.#owner.lose(this);
    this.#socket.emit('out', reason, this.#code);
    if (reason === 'moved') goElsewhere(this.#socket);
  }

  #reads(): boolean {
    return canTakeMore(this.#socket, this.#mostWaiting);
  }
}

/** In a class. `onOut`: the class has taken this place away. */
export function classSubscriber(socket: Socket, who: Who, mostWaiting: number, onOut: () => void): ClassSubscriber {
  const reads = (): boolean => canTakeMore(socket, mostWaiting);
  return {
    who,
    atServer: isAtServer(socket.handshake),
    show: (view) => {
      if (reads()) socket.emit('class', view);
    },
    nudge: () => {
      if (reads()) socket.emit('nudged');
    },
    led: (cursor) => {
      if (reads()) socket.emit('led', { room: null, cursor });
    },
    followers: (followers) => {
      if (reads()) socket.emit('followers', { room: null, ...followers });
    },
    out: (reason) => {
      onOut();
      socket.emit('outOfClass', reason);
      if (reason === 'moved') goElsewhere(socket);
    },
  };
}
