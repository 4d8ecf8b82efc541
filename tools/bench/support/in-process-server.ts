/**
 * The server's sessions, handlers and default limits, in simulated time and without a network. Every request and frame
 * is still encoded as JSON and decoded again.
 */
import { EventEmitter } from 'node:events';
import { DesignChecks } from '#server/judge/design-checks.ts';
import { judgeDesignsInThread } from '#server/judge/judge-in-thread.ts';
import { setImmediate as turn } from 'node:timers/promises';
import { pino } from 'pino';
import { unpacked } from '#client/class/base/packed-response.ts';
import { uploadPicture } from '#server/http/pictures.ts';
import { pastInstaller, readBuiltPast, withSharedPasts, type PackedPast } from '#server/demo/shared-pasts.ts';
import { startLms } from '#server/lms/lms.ts';
import { DiskBudget } from '#server/limits/disk-budget.ts';
import { LIMITS } from '#server/limits/limits.ts';
import { newRateLimits } from '#server/limits/rate-limiters.ts';
import { ClassPassword } from '#server/socket/class-password.ts';
import { Caller, type CallerDeps } from '#server/socket/caller.ts';
import type { Socket } from '#server/socket/outlet.ts';
import { awakeClock } from '#server/system/awake-clock.ts';
import { newMetrics } from '#server/system/metrics.ts';
import { randomIds } from '#server/system/random-ids.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import type { Ids } from '#shared/host/base/deps.ts';
import { jsonOf } from '#shared/host/base/json-text.ts';
import { judgeGame } from '#shared/host/base/judge-game.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import type { ServerStore } from '#shared/host/base/store.ts';
import { createHost, type Host } from '#shared/host/host.ts';
import { refused } from '#shared/wire/refusal.ts';
import type { RequestName, Requests } from '#shared/wire/schemas.ts';
import { WIRE_VERSION, type Answer, type ResponseCallback, type ServerToClient } from '#shared/wire/wire.ts';
import { fakeClock } from './fake-clock.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { createApi } from '#server/socket/handlers/all.ts';
import { isPlayable, type BaseProtocols } from '#shared/full-protocol.ts';

const TERM_BEGINS = Date.UTC(2027, 0, 11, 9);
/** A whole campus shares one address, which is the hardest case for the limits. */
const ADDRESS = '10.0.0.1';

/** A frame, or the response to a request of this name, as Socket.IO encodes it. */
export interface Message {
  readonly name: string;
  readonly text: string;
}

/** A client's end of one connection. */
export class Line {
  /** Null: messages are not kept. */
  received: Message[] | null = null;
  readonly #events = new EventEmitter();
  readonly #refusals: Map<string, number>;
  readonly #server = new EventEmitter();
  #connected = true;

  constructor(deps: CallerDeps, refusals: Map<string, number>, query: object) {
    this.#refusals = refusals;
    const socket = {
      handshake: { address: ADDRESS, headers: {}, query, auth: { version: WIRE_VERSION } },
      conn: { transport: {}, writeBuffer: [], close: this.close },
      onAny: (listener: () => void) => this.#server.on('request', listener),
      on: (event: string, listener: () => void) => this.#server.on(event, listener),
      emit: (name: string, ...args: unknown[]) => this.#events.emit(name, ...this.#carry(name, true, args)),
      disconnect: () => {
        count(refusals, 'disconnected');
        this.close();
      },
    };
    Object.defineProperty(socket, 'connected', { get: () => this.#connected });
    void new Caller(socket as unknown as Socket, deps);
  }

  on<Name extends keyof ServerToClient>(event: Name, listener: ServerToClient[Name]): void {
    this.#events.on(event, listener);
  }

  emit<Name extends RequestName>(name: Name, request: Requests[Name], take: ResponseCallback<Name>): void {
    const acknowledge = (reply: unknown): void => {
      const answer = this.#carry(name, false, [reply])[0] as Answer<Name>;
      const plain = unpacked(answer);
      if (!plain.ok) count(this.#refusals, `${name} ${plain.code}`);
      take(answer);
    };
    const text = JSON.stringify(request);
    queueMicrotask(() => this.#connected && this.#server.emit('request', name, JSON.parse(text), acknowledge));
  }

  ask<Name extends RequestName>(name: Name, request: Requests[Name]): Promise<Answer<Name>> {
    return new Promise((resolve) => this.emit(name, request, resolve));
  }

  readonly close = (): void => {
    if (!this.#connected) return;
    this.#connected = false;
    this.#server.emit('disconnect');
  };

  #carry(name: string, isFrame: boolean, args: readonly unknown[]): readonly unknown[] {
    const texts = args.map(jsonOf);
    this.received?.push({ name, text: `${isFrame ? `42["${name}",` : '43999['}${texts.join(',')}]` });
    return texts.map((text): unknown => JSON.parse(text));
  }
}

function count(counts: Map<string, number>, key: string): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}

/** What the server is made of. By default, the same as in `server/main.ts`. */
interface Build {
  readonly protocols: BaseProtocols;
  /** The server watches for standstills. That takes a timer for each second, which would slow a term down. */
  readonly maySleep?: boolean;
  /** The wall time at which it starts. */
  readonly begins?: number;
  readonly ids?: Partial<Ids>;
  readonly demoPast?: () => Promise<PackedPast>;
}

export class InProcessServer {
  readonly clock = fakeClock();
  readonly wallTime = (): number => (this.#build.begins ?? TERM_BEGINS) + this.#timeAsleep + this.clock.now();
  readonly store: ServerStore;
  /** How often each request was refused with each code, as in `act no-game`. */
  readonly refusals = new Map<string, number>();
  readonly #dice: Dice;
  readonly #build: Build;
  #lines: Line[] = [];
  /** The time that the wall clock has counted, and the monotonic clock has not. */
  #timeAsleep = 0;
  #running: { readonly host: Host; readonly deps: CallerDeps };

  constructor(seed: string, store?: ServerStore, build: Build = { protocols: PROTOCOLS }) {
    this.#build = build;
    this.store = store ?? memoryStore(this.wallTime);
    this.#dice = new Dice(`${seed} server`);
    this.#running = this.#start();
  }

  get host(): Host {
    return this.#running.host;
  }

  connect(query = {}): Line {
    const line = new Line(this.#running.deps, this.refusals, query);
    this.#lines.push(line);
    return line;
  }

  /** `POST /pictures`, which returns the picture's id. The term cannot go on after a refusal. */
  async addPicture(credential: { readonly code: string; readonly token: string }, file: Buffer): Promise<string> {
    const answer = await uploadPicture({ ...credential, data: file.toString('base64') }, ADDRESS, this.#running.deps);
    if (!('id' in answer)) throw new Error(`A picture was refused: ${answer.code}`);
    return answer.id;
  }

  /** Lets commits and frames go through while the clock stands still. */
  async settle(): Promise<void> {
    for (let turns = 0; turns < 6; turns += 1) await turn();
  }

  /** The machine sleeps, and wakes without its connections. Whether its monotonic clock runs on depends on the system. */
  async sleep(milliseconds: number, clockRunsOn: boolean): Promise<void> {
    await this.settle();
    if (clockRunsOn) this.clock.jump(milliseconds);
    else this.#timeAsleep += milliseconds;
    this.clock.advance(0);
    for (const line of this.#lines.splice(0)) line.close();
    await this.settle();
  }

  /** Closes every connection, and after a pause starts a server with nothing in memory on the same store. */
  async restart(pause = 0): Promise<void> {
    await this.settle();
    await this.host.stop();
    this.#timeAsleep += pause;
    for (const line of this.#lines.splice(0)) line.close();
    this.#running = this.#start();
  }

  #start(): { readonly host: Host; readonly deps: CallerDeps } {
    const { wallTime } = this;
    const store = withSharedPasts(this.store, wallTime);
    const { protocols, maySleep = false, ids, demoPast = readBuiltPast } = this.#build;
    const clock = maySleep ? awakeClock(this.clock, wallTime) : this.clock;
    const log = pino({ level: 'error', serializers: { error: pino.stdSerializers.err } }, process.stderr);
    const both = { protocols, clock, limits: LIMITS, log, metrics: newMetrics() };
    const host = createHost({
      ...both,
      store,
      wallTime,
      ids: { ...randomIds, seed: () => `game ${this.#dice.below(1e9)}`, ...ids },
      chance: () => this.#dice.below(1000) / 1000,
      judge: (text) => Promise.resolve(judgeGame(protocols.filter(isPlayable), text)),
      lan: () => [],
    });
    const deps: CallerDeps = {
      designs: new DesignChecks(judgeDesignsInThread()),
      ...both,
      rooms: host.rooms,
      classes: host.classes,
      verdicts: host.verdicts,
      ...createApi(protocols),
      classPassword: new ClassPassword({ classPassword: null, publicUrl: null, inImage: false }, store),
      demoPast: pastInstaller(store, demoPast),
      signIn: refused('no-sign-in'),
      lms: startLms({ ...both, store, wallTime, shared: false }),
      limitsClasses: false,
      rateLimits: newRateLimits(LIMITS, clock),
      disk: new DiskBudget(LIMITS.diskBytes, undefined, log),
      clientOf: () => ADDRESS,
      elsewhere: new Set(),
      tokenHash: randomIds.tokenHash,
    };
    return { host, deps };
  }
}
