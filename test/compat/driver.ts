/**
 * Performs actions against a server in this process, one at a time. The recorder and the tests share it. The server
 * runs on a fake clock and finishes all its work before that clock moves, so machine load cannot change a result.
 */
import { once, type EventEmitter } from 'node:events';
import { setImmediate, setTimeout } from 'node:timers/promises';
import { io, type Socket } from 'socket.io-client';
import type { Platform } from '#server/lms/platforms.ts';
import type { Store } from '#shared/host/base/store.ts';
import { sendingStream } from '#shared/host/base/stream-names.ts';
import { fakeClock } from '../../tools/bench/support/fake-clock.ts';
import { eventually } from '../support/eventually.ts';
import { PATIENCE_MS } from '../support/patience.ts';
import { PLATFORM, startLms, type Activity, type Lms } from './lms.ts';
import { startProvider, type Login, type Provider } from './provider.ts';
import type { Action, ByClient, Step } from './transcript.ts';

/** The server's wall clock always starts on one of these dates, so stored games and links never expire. */
export const FIRST_VISIT = Date.UTC(2026, 0, 5, 9);
export const RETURN_VISIT = Date.UTC(2026, 0, 6, 9);
export const SEED = 'the-same-seed-for-every-game-000';

/** How far the clock moves after each action. It exceeds the delay with which class views are batched. */
export const TICK_MS = 100;
/** The server is idle after this many turns of the event loop without a pending call to its store or judge. */
const IDLE_TURNS = 10;

interface LogFrame {
  readonly session: string;
  readonly events: unknown[];
}

interface View {
  readonly code: string;
}

/** The server's store, and the function with which its release registers an LMS there. */
interface Operator {
  readonly store: Store;
  readonly storeRegistration: (store: Store, platform: Platform) => Promise<void>;
}

export class Driver {
  readonly clock = fakeClock();
  /** The server's address. Set it before the first action. */
  origin = '';
  readonly #start: number;
  readonly #wireVersion: number;
  readonly #sockets = new Map<string, Socket>();
  readonly #views: ByClient<Record<string, unknown>> = {};
  /** The code of the class that each client entered last. */
  readonly #classes = new Map<string, string>();
  #frames: ByClient<unknown[][]> = {};
  #provider: Provider | undefined;
  #lms: (Lms & Operator) | undefined;
  #pending = 0;
  #calls = 0;

  constructor(start: number, wireVersion: number) {
    this.#start = start;
    this.#wireVersion = wireVersion;
  }

  readonly wallTime = (): number => this.#start + this.clock.now();

  /** Starts the provider of campus sign-in that `CAMPUS_VARIABLES` names. */
  async offerSignIn(): Promise<void> {
    this.#provider = await startProvider();
  }

  /** Starts the LMS of `lms.ts`. The server knows nothing of it before the action `register LMS`. Call it after `offerSignIn`. */
  async offerLms(operator: Operator): Promise<void> {
    this.#lms = { ...(await startLms(this.wallTime, () => this.origin)), ...operator };
  }

  /** Holds back the next action until this work is done. */
  async track<Result>(work: Promise<Result>): Promise<Result> {
    this.#pending += 1;
    this.#calls += 1;
    try {
      return await work;
    } finally {
      this.#pending -= 1;
    }
  }

  /** Wraps a store so that every call to it, or to its heartbeat, is tracked. */
  tracked<Tracked extends object>(store: Tracked): Tracked {
    const wrapped = (member: object) =>
      typeof member === 'function' ? (...args: unknown[]) => this.track(member(...args)) : this.tracked(member);
    return Object.fromEntries(Object.entries(store).map(([name, member]) => [name, wrapped(member)])) as Tracked;
  }

  async perform(action: Action): Promise<Step> {
    this.#frames = {};
    const isWait = action.request === 'wait';
    const answer = isWait ? undefined : await this.#send(action);
    if (action.request === 'sendGrades') await this.#sendingEnded(action.who);
    await this.#idle();
    for (let left = isWait ? Number(action.payload) : TICK_MS; left > 0; left -= TICK_MS) {
      this.clock.advance(TICK_MS);
      await this.#idle();
    }
    await Promise.all([...this.#sockets.values()].filter(({ connected }) => connected).map(flush));
    return { ...action, answer, frames: this.#frames, views: structuredClone(this.#views) };
  }

  close(): void {
    for (const socket of this.#sockets.values()) socket.close();
    // Each puts back the `fetch` that it found, so they close in reverse order.
    this.#lms?.close();
    this.#provider?.close();
  }

  /** Grades are sent in the background, and the sender holds a lease until it has finished. */
  async #sendingEnded(who: string): Promise<void> {
    const lease = sendingStream(this.#classes.get(who) ?? '');
    await eventually(async () => (await this.#lms?.store.lengths([lease]))?.size === 0, 'the sending of grades to end');
  }

  async #idle(): Promise<void> {
    for (let turns = 0; turns < IDLE_TURNS;) {
      const calls = this.#calls;
      const busy = this.#pending > 0;
      await (busy ? setTimeout(1) : setImmediate());
      turns = busy || this.#calls !== calls ? 0 : turns + 1;
    }
  }

  async #send({ who, request, payload, noCallback, replaces }: Action): Promise<unknown> {
    if (request === 'hang up') return this.#hangUp(who);
    if (request === 'log in') return this.#provider?.logIn(payload as Login);
    if (request === 'register LMS') return this.#lms?.storeRegistration(this.#lms.store, PLATFORM);
    if (request === 'open activity') return this.#lms?.launch(payload as Activity);
    const [method = '', route] = request.split(' ');
    if (route !== undefined) return this.#fetch(method, route, payload);
    const socket = this.#sockets.get(who) ?? (await this.#connect(who, replaces));
    if (noCallback) {
      await flush(socket.emit(request, payload));
      return;
    }
    return new Promise((resolve, reject) => {
      // A patch may arrive right behind the answer, before a promise would have settled.
      socket.timeout(PATIENCE_MS).emit(request, payload, (error: Error | null, answer?: { class?: View }) => {
        if (request === 'enterClass' && answer?.class) {
          this.#classes.set(who, answer.class.code);
          this.#show(who, answer.class);
        }
        if (error) reject(new Error(`No answer to ${who}: ${request} ${JSON.stringify(payload)}`, { cause: error }));
        else resolve(answer);
      });
    });
  }

  /** Resolves once the server has closed its end too. */
  async #hangUp(who: string): Promise<void> {
    const socket = this.#sockets.get(who);
    this.#sockets.delete(who);
    if (!socket?.connected) return;
    const { ws } = socket.io.engine.transport as unknown as { ws: EventEmitter };
    const closed = once(ws, 'close');
    socket.close();
    await closed;
  }

  async #fetch(method: string, route: string, payload: unknown): Promise<object> {
    const response = await fetch(this.origin + route, {
      method,
      redirect: 'manual',
      headers: { 'Content-Type': 'application/json' },
      body: payload === undefined ? null : JSON.stringify(payload),
    });
    const { status, headers } = response;
    if (headers.has('Location')) return { status, location: headers.get('Location') };
    const type = headers.get('Content-Type');
    if (type?.startsWith('image/'))
      return { status, type, data: Buffer.from(await response.arrayBuffer()).toString('base64') };
    const text = await response.text();
    if (type?.includes('json')) return { status, ...(JSON.parse(text) as object) };
    const metrics = [...text.matchAll(/^# TYPE (three_armies_\w+) (\w+)/gm)].map((match) => match.slice(1));
    return { status, metrics: Object.fromEntries(metrics) as object };
  }

  async #connect(who: string, replaces = ''): Promise<Socket> {
    const replaced = this.#sockets.get(replaces);
    const socket = io(this.origin, {
      auth: { version: this.#wireVersion, ...(replaced && { replaces: replaced.id }) },
      transports: ['websocket'],
      forceNew: true,
      reconnection: false,
      timeout: PATIENCE_MS,
    });
    // The recorder makes `Date.now` follow the fake clock, by which the server's heartbeats would be overdue.
    Object.assign(socket.io.engine, { _hasPingExpired: () => false });
    this.#sockets.set(who, socket);
    socket.onAny((name: string, ...args: unknown[]) => {
      this.#receive(who, name, args);
    });
    await new Promise<void>((resolve, reject) => socket.once('connect', resolve).once('connect_error', reject));
    if (replaced) await eventually(() => replaced.disconnected, `the end of the socket of ${replaces}`);
    return socket;
  }

  #show(who: string, view: View): void {
    (this.#views[who] ??= {})[view.code] = view;
  }

  /** How the server batches views, patches and log events is not part of the protocol, so they are merged here. */
  #receive(who: string, name: string, args: unknown[]): void {
    if (name === 'room' || name === 'class') {
      this.#show(who, args[0] as View);
      return;
    }
    if (name === 'patch') {
      const { room, patch } = args[0] as { room?: string; patch: unknown };
      const code = room ?? this.#classes.get(who) ?? '';
      this.#show(who, patched(this.#views[who]?.[code], patch) as View);
      return;
    }
    const frames = ((this.#frames[who] ??= {})[name] ??= []);
    const last = frames.at(-1)?.[0] as LogFrame | undefined;
    const next = args[0] as LogFrame | undefined;
    if (name === 'log' && last && last.session === next?.session) last.events.push(...next.events);
    else frames.push(args);
  }
}

/** Applies a patch as the manual of release 0.11.0 describes it, without any of today's code. */
function patched(old: unknown, patch: unknown): unknown {
  if (typeof patch !== 'object' || patch === null) return patch;
  if (!Array.isArray(patch)) {
    const fields = { ...(old as Record<string, unknown>) };
    for (const [field, change] of Object.entries(patch)) fields[field] = patched(fields[field], change);
    return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
  }
  const [kind, ...pieces] = patch as [string?, ...[number, number?, unknown?][]];
  if (kind !== 'list') return pieces[0];
  return pieces.flatMap(([first, count, change]) => {
    if (count === undefined) return [first];
    const run = (old as unknown[]).slice(first, first + count);
    return change === undefined ? run : [patched(run[0], change)];
  });
}

/** A socket delivers in order, so all earlier frames have arrived once the server has refused this unknown request. */
function flush(socket: Socket): Promise<unknown> {
  return socket.timeout(PATIENCE_MS).emitWithAck('flush', {});
}
