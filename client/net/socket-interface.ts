/** What the connection needs of a socket, so that a test can replace it. */
import type { Socket } from 'socket.io-client';
import { BASE } from '../browser/base.ts';
import type { RequestName, Requests } from '../../shared/wire/schemas.ts';
import { WIRE_VERSION, type Answered, type ServerToClient } from '../../shared/wire/wire.ts';

/** Events of the socket itself, beside the frames of the protocol. */
interface OwnEvents {
  readonly connect: () => void;
  readonly disconnect: (reason: string) => void;
  readonly connect_error: (error: Error) => void;
}

/** The frames that a page takes. */
export type ServerFrames = Omit<ServerToClient, 'refused'>;

export type SocketEvents = OwnEvents & ServerFrames;

export interface ClientSocket {
  readonly connected: boolean;
  /** It connects again by itself. */
  readonly active: boolean;
  on: <Name extends keyof SocketEvents>(event: Name, listener: SocketEvents[Name]) => void;
  emit: <Name extends RequestName>(name: Name, request: Requests[Name], answer: Answered<Name>) => void;
  connect: () => void;
  disconnect: () => void;
}

/** Most pages show something before they need a line. */
const library = (): Promise<typeof import('socket.io-client')> => import('socket.io-client');

/**
 * To the page's own origin, by whatever transport the way there lets through. A `brief` line is not worth a WebSocket:
 * it would be closed again while that is still being tried. Where there are many servers, those with the same `home` have the same one.
 */
export function connectSocket(home: string, brief = false): ClientSocket {
  let socket: Socket | null = null;
  let wanted = false;
  /** What was to be heard before there was a socket. */
  const listening: ((line: Socket) => void)[] = [];
  const failing: ((error: Error) => void)[] = [];

  /** While the library came, it may have been closed, or opened again. */
  const isSettled = (): boolean => !wanted || socket !== null;

  async function connect(): Promise<void> {
    wanted = true;
    if (socket !== null) return void socket.connect();
    try {
      const { io } = await library();
      if (isSettled()) return;
      socket = io({
        path: `${BASE}/socket.io`,
        query: { home, version: WIRE_VERSION },
        upgrade: !brief,
        auth: { version: WIRE_VERSION },
        forceNew: true,
        reconnectionDelay: 500,
        reconnectionDelayMax: 2000,
      });
      for (const listen of listening) listen(socket);
    } catch {
      for (const fail of failing) fail(new Error('no-library'));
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
      const listen = (line: Socket): void => void line.on(name, listener);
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
      socket?.disconnect();
    },
  };
}
