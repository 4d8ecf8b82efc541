/** Serves the page's requests for games that run in this browser. It is the counterpart of the server's `Caller`. */
import { RawJson } from '#shared/host/base/json-text.ts';
import { sendResult, type HandlerReply, type Result } from '#shared/host/requests/result.ts';
import { EnteredRooms } from '#shared/host/requests/entered-rooms.ts';
import { ROOM_HANDLERS, type RoomCaller } from '#shared/host/requests/room-requests.ts';
import type { RoomSubscriber } from '#shared/host/room/room-presence.ts';
import type { Member } from '#shared/engine/room/events.ts';
import { tidyName } from '#shared/engine/room/names.ts';
import { refused } from '#shared/wire/refusal.ts';
import type { RequestName, Requests } from '#shared/wire/schemas.ts';
import { newToken } from '../new-token.ts';
import type { ForkOptions } from '#shared/host/room/fork.ts';
import type { WorkerRequest, WorkerMessage } from '../solo-worker-messages.ts';
import type { RoomHost } from '#shared/host/room-host.ts';

export interface SoloDeps {
  readonly host: RoomHost;
  readonly tokenHash: (token: string) => string;
}

type Payloads = Pick<Requests, keyof typeof ROOM_HANDLERS | 'open'> & {
  readonly fork: ForkOptions;
  readonly recordOf: string;
};
type Served = Result<RequestName>;

const HANDLERS: {
  readonly [Name in keyof Payloads]: (caller: SoloCaller, payload: Payloads[Name]) => Served | Promise<Served>;
} = {
  ...ROOM_HANDLERS,
  open: (caller, payload) => caller.open(payload),
  fork: (caller, fork) => caller.fork(fork),
  record: (caller, { session: id }) => (id === undefined ? caller.record() : caller.recordOf(id)),
  recordOf: (caller, id) => caller.recordOf(id),
};

const isServed = (name: string): name is keyof Payloads => Object.hasOwn(HANDLERS, name);

export class SoloCaller implements RoomCaller {
  readonly deps: RoomCaller['deps'];
  readonly entered = new EnteredRooms(this, 1);
  readonly #port: MessagePort;
  readonly #host: RoomHost;
  connected = true;

  constructor(port: MessagePort, { host, tokenHash }: SoloDeps) {
    const { rooms, verdicts } = host;
    this.deps = { rooms, verdicts, tokenHash };
    this.#port = port;
    this.#host = host;
    port.onmessage = ({ data }: MessageEvent<WorkerRequest | null>) => {
      if (data === null) this.#leave();
      else this.#serve(data);
    };
  }

  subscribe(code: string, member: Member): RoomSubscriber {
    const tell = (frame: Extract<WorkerMessage, { frame: unknown }>['frame'], ...args: readonly unknown[]): void => {
      this.#say({ frame, args });
    };
    const subscriber: RoomSubscriber = {
      member,
      atServer: false,
      room: (view) => tell('room', view),
      log: (frame) => tell('log', JSON.parse(frame.text)),
      verdict: (frame) => tell('verdict', frame),
      led: (cursor) => tell('led', { room: code, cursor }),
      followers: (followers) => tell('followers', { room: code, ...followers }),
      out: (reason) => {
        this.entered.lose(subscriber);
        tell('out', reason, code);
      },
    };
    return subscriber;
  }

  #leave(): void {
    this.connected = false;
    this.entered.leaveAll();
    this.#port.close();
  }

  #serve({ id, name, payload }: WorkerRequest): void {
    const respond = (answer: HandlerReply<RequestName>): void => {
      this.#say({ id, answer: answer instanceof RawJson ? (JSON.parse(answer.text) as unknown) : answer });
    };
    const failed = (error: unknown): void => {
      console.error(error);
      respond(refused('store-down'));
    };
    try {
      // No other player can join a local game, so all other requests are refused.
      const result = isServed(name) ? this.#result(name, payload) : refused('unknown-room', { code: '' });
      if (result instanceof Promise) result.then((late) => sendResult(late, respond)).catch(failed);
      else Promise.resolve(sendResult(result, respond)).catch(failed);
    } catch (error) {
      failed(error);
    }
  }

  /** The payload is not validated: it comes from our own page, which was type-checked at build time. */
  #result<Name extends keyof Payloads>(name: Name, payload: unknown): Served | Promise<Served> {
    return HANDLERS[name](this, payload as Payloads[Name]);
  }

  async open({ name, settings }: Requests['open']): Promise<Served> {
    const tidy = tidyName(name);
    if (tidy === null) return refused('bad-name');
    const room = await this.#host.rooms.open(settings);
    return room.members.join(tidy, newToken());
  }

  /** Returns the game's record, even while it is running. A player can take it to a server to play with others. */
  async record(): Promise<Served> {
    const room = this.entered.in(undefined)?.room ?? null;
    if (room === null || room.game === null) return refused('no-game');
    return this.recordOf(room.game.session);
  }

  async recordOf(session: string): Promise<Served> {
    return { ok: true, name: `${session}.jsonl`, text: await this.#host.verdicts.record(session) };
  }

  async fork(fork: ForkOptions): Promise<Served> {
    const opened = await this.#host.forks.open(fork);
    return 'ok' in opened ? opened : { ok: true, ...opened };
  }

  #say(said: WorkerMessage): void {
    if (this.connected) this.#port.postMessage(said);
  }
}
