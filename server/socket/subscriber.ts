/** Sends the frames of rooms and classes to one socket. */
import type { Member } from '#shared/engine/room/events.ts';
import type { FollowerCounts, DebriefCursor } from '#shared/wire/debrief.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import type { LastViews } from '#shared/wire/view-patches.ts';
import type { EjectReason, VerdictFrame } from '#shared/wire/wire.ts';
import { isAtServer } from '../system/network-addresses.ts';
import { RawJson } from '#shared/host/base/json-text.ts';
import type { RoomSubscriber } from '#shared/host/room/room-presence.ts';
import type { ClassSubscriber } from '#shared/host/class/base/presence.ts';
import type { DeputyHost } from '#shared/host/room/room-view.ts';
import type { Outlet, Socket } from './outlet.ts';

/** Closes the connection, and the client reconnects. In a cluster, it then reaches the same server as the others. */
function forceReconnect({ conn }: Socket): void {
  conn.close();
}

interface Owner {
  readonly outlet: Outlet;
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
  readonly #owner: Owner;

  constructor(socket: Socket, code: string, member: Member, owner: Owner, deputy?: DeputyHost) {
    this.deputy = deputy;
    this.member = member;
    this.atServer = isAtServer(socket.handshake);
    this.#socket = socket;
    this.#code = code;
    this.#owner = owner;
  }

  room(view: RoomView): void {
    const { lastViews, outlet } = this.#owner;
    const frame = lastViews?.roomFrame(view) ?? null;
    if (frame === null) outlet.send('room', view);
    else outlet.gather('patch', new RawJson(JSON.stringify(frame)));
  }

  log(frame: RawJson): void {
    this.#owner.outlet.gather('log', frame);
  }

  verdict(frame: VerdictFrame): void {
    this.#owner.outlet.send('verdict', frame);
  }

  led(cursor: DebriefCursor | null): void {
    this.#owner.outlet.send('led', { room: this.#code, cursor });
  }

  followers(followers: FollowerCounts): void {
    this.#owner.outlet.send('followers', { room: this.#code, ...followers });
  }

  out(reason: EjectReason): void {
    this.#owner.entered.lose(this);
    this.#owner.outlet.send('out', reason, this.#code);
    if (reason !== 'moved') return;
    // A deputy's own change of the passphrase can renew their pass, and its answer must go out first.
    if (this.deputy === undefined) forceReconnect(this.#socket);
    else setImmediate(forceReconnect, this.#socket);
  }
}

/** A class subscriber. `onOut` is called when the class has removed it. */
export function classSubscriber(
  socket: Socket,
  { who, teacher, token }: Pick<ClassSubscriber, 'who' | 'teacher' | 'token'>,
  owner: Owner,
  onOut: () => void,
): ClassSubscriber {
  const { outlet } = owner;
  return {
    who,
    teacher,
    token,
    atServer: isAtServer(socket.handshake),
    show: (view) => {
      if (owner.lastViews === null || view.role === 'student') return outlet.send('class', view);
      const frame = owner.lastViews.deskFrame(view);
      if (frame !== null) outlet.send('patch', frame);
    },
    nudge: () => outlet.send('nudged'),
    led: (cursor) => outlet.send('led', { room: null, cursor }),
    followers: (followers) => outlet.send('followers', { room: null, ...followers }),
    out: (reason) => {
      onOut();
      outlet.send('outOfClass', reason);
      if (reason === 'moved') forceReconnect(socket);
    },
  };
}
