/** The socket interface that the connection uses, so that a test can replace the socket. */
import type { Socket } from 'socket.io-client';
import { BASE_PATH } from '../browser/base.ts';
import { tabStorage } from '../browser/storage.ts';
import { reloadIfUpgraded } from '../browser/update.svelte.ts';
import type { RequestName, Requests } from '#shared/wire/schemas.ts';
import { RECONNECTION, WIRE_VERSION, type ResponseCallback, type ServerToClient } from '#shared/wire/wire.ts';

interface OwnEvents {
  readonly connect: () => void;
  readonly disconnect: (reason: string) => void;
  readonly connect_error: (error: Error) => void;
  readonly ping: () => void;
}

/** The frames that a page handles. `leanSocket` turns patches and bundles into them. */
export type ServerFrames = Omit<ServerToClient, 'refused' | 'patch' | 'bundle'>;

export type SocketEvents = OwnEvents & Omit<ServerToClient, 'refused'>;

export interface SocketOptions {
  /** A socket for a single request. It skips the WebSocket upgrade, because it would close before the upgrade finishes. */
  readonly brief?: boolean;
}

export interface ClientSocket {
  readonly connected: boolean;
  /** True if the socket reconnects by itself. */
  readonly active: boolean;
  on: <Name extends keyof SocketEvents>(event: Name, listener: SocketEvents[Name]) => void;
  emit: <Name extends RequestName>(name: Name, request: Requests[Name], answer: ResponseCallback<Name>) => void;
  connect: () => void;
  disconnect: () => void;
}

/** Loads the library lazily, because most pages show something before they need a socket. */
const library = (): Promise<typeof import('socket.io-client')> => import('socket.io-client');

/** Connects to this origin by any transport. In a cluster, sockets with the same `home` share a server. */
export function connectSocket(home: string, { brief = false }: SocketOptions = {}): ClientSocket {
  let socket: Socket | null = null;
  let wanted = false;
  const listening: ((line: Socket) => void)[] = [];
  const failing: ((error: Error) => void)[] = [];

  /** The socket may have been closed or opened again while the library was loading. */
  const isSettled = (): boolean => !wanted || socket !== null;

  const checkBuild = (): void => void reloadIfUpgraded(home);

  /** The id of the last connection, which the next one replaces on the server. */
  let last: string | undefined;
  const key = `connection/${home}`;
  /** Stores that id for this tab's next page. It isn't stored earlier, because a duplicated tab copies the storage. */
  const handOn = (): void => {
    if (last !== undefined && !brief) tabStorage.remember(key, last);
  };

  async function connect(): Promise<void> {
    wanted = true;
    addEventListener('pagehide', handOn);
    if (socket !== null) {
      socket.connect();
      return;
    }
    try {
      const { io } = await library();
      if (isSettled()) return;
      socket = io({
        path: `${BASE_PATH}/socket.io`,
        query: { home, version: WIRE_VERSION },
        upgrade: !brief,
        auth: (send) => send({ version: WIRE_VERSION, replaces: last ?? tabStorage.recall(key) }),
        forceNew: true,
        ...RECONNECTION,
      });
      socket.on('connect', () => (last = socket?.id));
      for (const listen of listening) listen(socket);
      // An upgrade restarts the server, so it ends every connection. A reload would lose a brief socket's response.
      if (!brief) socket.on('connect', checkBuild);
      socket.on('connect_error', ({ message }) => message === 'old-version' && checkBuild());
    } catch {
      for (const fail of failing) fail(new Error('no-library'));
      checkBuild();
    }
  }

  void connect();
  return {
    get connected() {
      return socket?.connected ?? false;
    },
    get active() {
      return socket?.active ?? false;
    },
    on: (event, listener) => {
      const name: string = event;
      const listen = (line: Socket): void =>
        void (event === 'ping' ? line.io.on('ping', listener as OwnEvents['ping']) : line.on(name, listener));
      listening.push(listen);
      if (socket !== null) listen(socket);
      if (event === 'connect_error') failing.push(listener as OwnEvents['connect_error']);
    },
    emit: (request, ...args) => {
      const name: string = request;
      socket?.emit(name, ...args);
    },
    connect: () => void connect(),
    disconnect: () => {
      wanted = false;
      removeEventListener('pagehide', handOn);
      handOn();
      socket?.disconnect();
    },
  };
}
