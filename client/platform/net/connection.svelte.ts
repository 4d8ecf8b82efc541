/** The page's connection to the server, and its status. Every request resolves, with a response or with `offline`. */
import { untrack } from 'svelte';
import type { RequestName, Requests } from '#shared/wire/schemas.ts';
import { PING_MS } from '#shared/wire/wire.ts';
import { onWakeFromSleep } from '../browser/waking.ts';
import type { ServerFrames, ClientSocket } from './socket-interface.ts';
import { OFFLINE, type Reply } from './response.ts';

export type ConnectionStatus =
  | { readonly state: 'connecting' | 'online' }
  /** The server uses a newer version of the wire protocol, so only a reload helps. */
  | { readonly state: 'outdated' }
  /** `since`: from performance.now(), which clock changes do not affect. */
  | { readonly state: 'offline'; readonly since: number };

export type ConnectionEvents = ServerFrames & {
  /** Connected, for the first time or again. */
  readonly online: () => void;
  readonly offline: () => void;
  /** The device has slept or the network has stalled without a disconnection, so countdowns may be behind. */
  readonly lagged: () => void;
};

/**
 * Sends a request. `take` gets the reply in order with the pushed frames. Code that awaits the reply may run only after
 * the frames that arrived with it, so it must not change anything that frames change too.
 */
export type Requester = <Name extends RequestName>(
  name: Name,
  request: Requests[Name],
  take?: (reply: Reply<Name>) => void,
) => Promise<Reply<Name>>;

interface Waiting {
  readonly send: () => void;
  /** Tells the request that there is no connection. */
  readonly interrupt: () => void;
  readonly giveUp: () => void;
}

/** Requests that are safe to resend: they are idempotent, and work without entering a room or a class. */
const RESENT: ReadonlySet<RequestName> = new Set([
  'look',
  'join',
  'attend',
  'signIn',
  'openClass',
  'assignment',
  'attempt',
  'beginWorksheet',
  'worksheet',
  'beginSignIn',
  'setPin',
  'revokeToken',
  'accountClasses',
]);

/** How long a request waits for a lost connection. A slow connection has no timeout, because pings detect a dead one. */
export const RECONNECT_WAIT_MS = 10_000;
/** A delay that a person notices. */
const LAG_MS = 1500;
/** The pause before connecting again, where the server has disconnected and the socket does not retry. */
const PAUSE_MS = 2000;

export class Connection {
  status = $state.raw<ConnectionStatus>({ state: 'connecting' });
  #overdue = $state(0);
  readonly #socket: ClientSocket;
  #waiting: readonly Waiting[] = [];
  #listeners: readonly Partial<ConnectionEvents>[] = [];
  #again: ReturnType<typeof setTimeout> | undefined;
  #closed = false;
  /** When the last ping came, and how long after the one before. */
  #ping = { at: 0, gap: PING_MS };
  readonly #stopWatching = onWakeFromSleep(() => {
    if (this.status.state === 'online') this.#notify(({ lagged }) => lagged?.());
  });

  constructor(socket: ClientSocket) {
    this.#socket = socket;
    socket.on('connect', () => {
      this.status = { state: 'online' };
      this.#ping = { at: performance.now(), gap: PING_MS };
      for (const waiting of this.#waiting) waiting.send();
      this.#notify(({ online }) => online?.());
    });
    socket.on('disconnect', () => this.#lost());
    socket.on('connect_error', ({ message }) => {
      if (message !== 'old-version') return this.#lost();
      this.status = { state: 'outdated' };
      for (const waiting of this.#waiting) waiting.interrupt();
    });
    socket.on('ping', () => {
      const { at, gap } = this.#ping;
      this.#ping = { at: performance.now(), gap: performance.now() - at };
      if (this.#ping.gap > gap + LAG_MS) this.#notify(({ lagged }) => lagged?.());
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

  /** The connection seems to be up, but the server's answer to a request is noticeably late. */
  get isSlow(): boolean {
    return this.status.state === 'online' && this.#overdue > 0;
  }

  listen(frames: Partial<ConnectionEvents>): () => void {
    this.#listeners = [...this.#listeners, frames];
    return () => (this.#listeners = this.#listeners.filter((one) => one !== frames));
  }

  /** Sends the request as soon as there is a connection. */
  readonly request: Requester = (name, request, take) =>
    new Promise((resolve) => {
      let isSent = false;
      let isOverdue = false;
      let timeout: ReturnType<typeof setTimeout> | undefined;
      const lag = setTimeout(() => {
        isOverdue = true;
        this.#overdue += 1;
      }, LAG_MS);
      const settle = (reply: Reply<typeof name>): void => {
        if (!this.#waiting.includes(waiting)) return;
        this.#waiting = this.#waiting.filter((one) => one !== waiting);
        clearTimeout(timeout);
        clearTimeout(lag);
        if (isOverdue) this.#overdue -= 1;
        resolve(reply);
        take?.(reply);
      };
      const waiting: Waiting = {
        send: () => {
          clearTimeout(timeout);
          isSent = true;
          timeout = undefined;
          this.#socket.emit(name, request, settle);
        },
        interrupt: () => {
          if (isSent && !RESENT.has(name)) waiting.giveUp();
          else timeout ??= setTimeout(waiting.giveUp, RECONNECT_WAIT_MS);
        },
        giveUp: () => settle(OFFLINE),
      };
      this.#waiting = [...this.#waiting, waiting];
      if (this.#closed) waiting.giveUp();
      else if (this.#socket.connected) waiting.send();
      else if (untrack(() => this.status.state) !== 'connecting') waiting.interrupt();
    });

  close(): void {
    this.#closed = true;
    this.#stopWatching();
    clearTimeout(this.#again);
    removeEventListener('online', this.#reconnectNow);
    document.removeEventListener('visibilitychange', this.#reconnectNow);
    this.#socket.disconnect();
    for (const waiting of this.#waiting) waiting.giveUp();
  }

  #notify(say: (listener: Partial<ConnectionEvents>) => void): void {
    for (const listener of this.#listeners) say(listener);
  }

  #lost(): void {
    if (this.#closed) return;
    if (this.status.state !== 'offline') this.status = { state: 'offline', since: performance.now() };
    for (const waiting of this.#waiting) waiting.interrupt();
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
