/** The page's connection to the server, and its status. Every request resolves, with a response or with `offline`. */
import type { RequestName, Requests } from '../../../shared/wire/schemas.ts';
import { onWaking } from '../browser/waking.ts';
import type { ServerFrames, ClientSocket } from './socket-interface.ts';
import { OFFLINE, type Reply } from './response.ts';

export type Status =
  | { readonly state: 'connecting' | 'online' }
  /** The server speaks a newer version of the wire: only a reload helps. */
  | { readonly state: 'outdated' }
  /** `since`: from performance.now(), which clock changes do not affect. */
  | { readonly state: 'offline'; readonly since: number };

export type Frames = ServerFrames & {
  /** Connected, for the first time or again. */
  readonly online: () => void;
  readonly offline: () => void;
  /** The device may have slept without losing the connection, and its countdowns may be behind. */
  readonly woke: () => void;
};

interface Waiting {
  readonly send: () => void;
  readonly giveUp: () => void;
  sent: boolean;
}

const TIMEOUT_MS = 10_000;
/** The pause before connecting again, where the server has disconnected and the socket does not retry. */
const PAUSE_MS = 2000;

export class Connection {
  status = $state.raw<Status>({ state: 'connecting' });
  readonly #socket: ClientSocket;
  #waiting: readonly Waiting[] = [];
  #listeners: readonly Partial<Frames>[] = [];
  #again: ReturnType<typeof setTimeout> | undefined;
  #closed = false;
  readonly #stopWatching = onWaking(() => {
    if (this.status.state === 'online') this.#notify(({ woke }) => woke?.());
  });

  constructor(socket: ClientSocket) {
    this.#socket = socket;
    socket.on('connect', () => {
      this.status = { state: 'online' };
      for (const waiting of this.#waiting) waiting.send();
      this.#notify(({ online }) => online?.());
    });
    socket.on('disconnect', () => this.#lost());
    socket.on('connect_error', ({ message }) => {
      if (message === 'old-version') this.status = { state: 'outdated' };
      else this.#lost();
    });
    socket.on('room', (room) => this.#notify((one) => one.room?.(room)));
    socket.on('log', (frame) => this.#notify((one) => one.log?.(frame)));
    socket.on('verdict', (frame) => this.#notify((one) => one.verdict?.(frame)));
    socket.on('out', (reason, room) => this.#notify((one) => one.out?.(reason, room)));
    socket.on('class', (view) => this.#notify((one) => one.class?.(view)));
    socket.on('outOfClass', (reason) => this.#notify((one) => one.outOfClass?.(reason)));
    socket.on('nudged', () => this.#notify((one) => one.nudged?.()));
    socket.on('led', (frame) => this.#notify((one) => one.led?.(frame)));
    socket.on('followers', (frame) => this.#notify((one) => one.followers?.(frame)));
    addEventListener('online', this.#reconnectNow);
    document.addEventListener('visibilitychange', this.#reconnectNow);
  }

  /** Adds a listener for frames from the server. Returns a function that removes it. */
  listen(frames: Partial<Frames>): () => void {
    this.#listeners = [...this.#listeners, frames];
    return () => (this.#listeners = this.#listeners.filter((one) => one !== frames));
  }

  /** Sent as soon as there is a connection. */
  request<Name extends RequestName>(name: Name, request: Requests[Name]): Promise<Reply<Name>> {
    return new Promise((resolve) => {
      const settle = (reply: Reply<Name>): void => {
        clearTimeout(timeout);
        this.#waiting = this.#waiting.filter((one) => one !== waiting);
        resolve(reply);
      };
      const waiting: Waiting = {
        sent: false,
        send: () => {
          waiting.sent = true;
          this.#socket.emit(name, request, settle);
        },
        giveUp: () => settle(OFFLINE),
      };
      const timeout = setTimeout(waiting.giveUp, TIMEOUT_MS);
      this.#waiting = [...this.#waiting, waiting];
      if (this.#closed) waiting.giveUp();
      else if (this.#socket.connected) waiting.send();
    });
  }

  close(): void {
    this.#closed = true;
    this.#stopWatching();
    clearTimeout(this.#again);
    removeEventListener('online', this.#reconnectNow);
    document.removeEventListener('visibilitychange', this.#reconnectNow);
    this.#socket.disconnect();
    for (const waiting of this.#waiting) waiting.giveUp();
  }

  #notify(say: (listener: Partial<Frames>) => void): void {
    for (const listener of this.#listeners) say(listener);
  }

  #lost(): void {
    if (this.#closed) return;
    if (this.status.state !== 'offline') this.status = { state: 'offline', since: performance.now() };
    for (const waiting of this.#waiting) if (waiting.sent) waiting.giveUp();
    this.#notify(({ offline }) => offline?.());
    clearTimeout(this.#again);
    if (this.#socket.active) return;
    this.#again = setTimeout(() => this.#socket.connect(), PAUSE_MS);
  }

  /** Reconnects at once when the network is back or the phone wakes up. */
  readonly #reconnectNow = (): void => {
    if (this.status.state !== 'offline' || document.visibilityState === 'hidden') return;
    this.#socket.disconnect();
    this.#socket.connect();
  };
}
