/** Sends the frames of rooms and classes to one socket, as long as the client keeps reading. */
import type { Socket as BareSocket } from 'socket.io';
import type { Member } from '#shared/engine/room/events.ts';
import type { FollowerCounts, DebriefCursor } from '#shared/wire/debrief.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import type { LastViews } from '#shared/wire/view-patches.ts';
import type { ClientToServer, LogFrame, EjectReason, ServerToClient, VerdictFrame } from '#shared/wire/wire.ts';
import { isAtServer } from '../system/network-addresses.ts';
import type { RawJson } from '#shared/host/base/json-text.ts';
import type { RoomSubscriber } from '#shared/host/room/room-presence.ts';
import type { ClassSubscriber } from '#shared/host/class/base/presence.ts';
import type { DeputyHost } from '#shared/host/room/room-view.ts';

export type Socket = BareSocket<ClientToServer, ServerToClient>;

/** Whether more may be sent to this socket. Disconnects a client that has stopped reading, before it fills the memory. */
export function canTakeMore(socket: Socket, mostWaiting: number): boolean {
  if (waitingBytes(socket) <= mostWaiting) return true;
  socket.disconnect(true);
  return false;
}

export function waitingBytes({ conn }: Pick<Socket, 'conn'>): number {
  // Neither is in Socket.IO's types; polling has no socket of its own.
  const { transport, writeBuffer } = conn as unknown as {
    readonly transport: { readonly socket?: { readonly bufferedAmount?: number } };
    readonly writeBuffer: readonly { readonly data?: { readonly length: number } }[];
  };
  let bytes = transport.socket?.bufferedAmount ?? 0;
  for (const { data } of writeBuffer) bytes += data?.length ?? 0;
  return bytes;
}

/** Closes the connection, and the client reconnects. In a cluster, it then reaches the same server as the others. */
function forceReconnect({ conn }: Socket): void {
  conn.close();
}

interface Owner {
  /** `lose` is called when a room has removed its subscriber. */
  readonly entered: { lose(subscriber: RoomSubscriber): void };
  readonly lastViews: LastViews | null;
}

/** A room subscriber. A server may have thousands, so this is a class whose instances share their methods. */
export class RoomSocket implements RoomSubscriber {
  readonly member: Member;
  readonly deputy: DeputyHost | undefined;
  readonly atServer: boolean;
  readonly #socket: Socket;
  readonly #code: string;
  readonly #mostWaiting: number;
  readonly #owner: Owner;

  constructor(socket: Socket, code: string, member: Member, mostWaiting: number, owner: Owner, deputy?: DeputyHost) {
    this.deputy = deputy;
    this.member = member;
    this.atServer = isAtServer(socket.handshake);
    this.#socket = socket;
    this.#code = code;
    this.#mostWaiting = mostWaiting;
    this.#owner = owner;
  }

  room(view: RoomView): void {
    if (!this.#canSend()) return;
    const frame = this.#owner.lastViews?.roomFrame(view) ?? null;
    if (frame === null) this.#socket.emit('room', view);
    else this.#socket.emit('patch', frame);
  }

  log(frame: RawJson): void {
    // The frame is already JSON text. The cast gives it the type of its content.
    if (this.#canSend()) this.#socket.emit('log', frame as unknown as LogFrame);
  }

  verdict(frame: VerdictFrame): void {
    if (this.#canSend()) this.#socket.emit('verdict', frame);
  }

  led(cursor: DebriefCursor | null): void {
    if (this.#canSend()) this.#socket.emit('led', { room: this.#code, cursor });
  }

  followers(followers: FollowerCounts): void {
    if (this.#canSend()) this.#socket.emit('followers', { room: this.#code, ...followers });
  }

  out(reason: EjectReason): void {
    this.#owner.entered.lose(this);
    this.#socket.emit('out', reason, this.#code);
    if (reason !== 'moved') return;
    // A deputy's own change of the passphrase can renew their pass, and its answer must go out first.
    if (this.deputy === undefined) forceReconnect(this.#socket);
    else setImmediate(forceReconnect, this.#socket);
  }

  #canSend(): boolean {
    return canTakeMore(this.#socket, this.#mostWaiting);
  }
}

/** A class subscriber. `onOut` is called when the class has removed it. */
export function classSubscriber(
  socket: Socket,
  { who, teacher, token }: Pick<ClassSubscriber, 'who' | 'teacher' | 'token'>,
  mostWaiting: number,
  owner: Owner,
  onOut: () => void,
): ClassSubscriber {
  const canSend = (): boolean => canTakeMore(socket, mostWaiting);
  return {
    who,
    teacher,
    token,
    atServer: isAtServer(socket.handshake),
    show: (view) => {
      if (!canSend()) return;
      if (owner.lastViews === null || view.role === 'student') socket.emit('class', view);
      else {
        const frame = owner.lastViews.deskFrame(view);
        if (frame !== null) socket.emit('patch', frame);
      }
    },
    nudge: () => {
      if (canSend()) socket.emit('nudged');
    },
    led: (cursor) => {
      if (canSend()) socket.emit('led', { room: null, cursor });
    },
    followers: (followers) => {
      if (canSend()) socket.emit('followers', { room: null, ...followers });
    },
    out: (reason) => {
      onOut();
      socket.emit('outOfClass', reason);
      if (reason === 'moved') forceReconnect(socket);
    },
  };
}
