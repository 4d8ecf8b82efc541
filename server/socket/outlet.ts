/** Everything that the server sends on one socket, in order, and only as long as the client keeps reading. */
import { deflateRawSync } from 'node:zlib';
import type { Socket as BareSocket } from 'socket.io';
import type { Clock } from '#shared/host/base/clock.ts';
import { jsonOf, RawJson } from '#shared/host/base/json-text.ts';
import type { RequestName } from '#shared/wire/schemas.ts';
import type { ClientToServer, ServerToClient } from '#shared/wire/wire.ts';

export type Socket = BareSocket<ClientToServer, ServerToClient>;

/** How long the frames of a class's rooms are gathered for a lean page, which redraws its cards less often than this. */
const BUNDLE_MS = 100;

/**
 * The responses that a lean page gets packed, if they are long: a game so far, and the tables of a whole class. Any other
 * may hold a token or a link beside text that others chose, and its packed size would leak it.
 */
const PACKABLE: ReadonlySet<string> = new Set<RequestName>(['enter', 'gradebook', 'marks', 'records', 'standings']);
/** In characters. */
const SHORTEST_PACKED = 8000;

export class Outlet {
  /** Whether the client is a dashboard or a projector that has asked for bundles and packed responses (ADR 34). */
  isLean = false;
  readonly #socket: Socket;
  readonly #clock: Clock;
  readonly #mostWaiting: () => number;
  /** The gathered frames, each as JSON. */
  #bundle: { readonly frames: string[]; readonly stop: () => void } | null = null;

  /** `mostWaiting`: how many bytes the client may leave unread. */
  constructor(socket: Socket, clock: Clock, mostWaiting: () => number) {
    this.#socket = socket;
    this.#clock = clock;
    this.#mostWaiting = mostWaiting;
  }

  send<Name extends keyof ServerToClient>(name: Name, ...frame: Parameters<ServerToClient[Name]> | [RawJson]): void {
    // A `RawJson` is the text of a frame of this name, which the types can't tell.
    if (this.#makeWay()) this.#socket.emit<keyof ServerToClient>(name, ...(frame as []));
  }

  /** Like `send`, but a lean page gets the frame a moment later, in one message with those of the class's other rooms. */
  gather(name: 'log' | 'patch', frame: RawJson): void {
    if (!this.isLean) return this.send(name, frame);
    this.#bundle ??= { frames: [], stop: this.#clock.after(BUNDLE_MS, () => this.#sendBundle()) };
    this.#bundle.frames.push(`["${name}",${frame.text}]`);
  }

  respond(request: string, acknowledge: (response: never) => void, response: object): void {
    if (!this.#makeWay()) return;
    acknowledge((this.isLean && PACKABLE.has(request) ? packedIfLong(response) : response) as never);
  }

  /** Sends what was gathered, so that nothing overtakes it. Disconnects a client that has stopped reading, and then returns false. */
  #makeWay(): boolean {
    this.#sendBundle();
    if (waitingBytes(this.#socket) <= this.#mostWaiting()) return true;
    this.#socket.disconnect(true);
    return false;
  }

  #sendBundle(): void {
    if (this.#bundle === null) return;
    const { frames, stop } = this.#bundle;
    this.#bundle = null;
    stop();
    this.send('bundle', new RawJson(`[${frames.join(',')}]`));
  }
}

function packedIfLong(response: object): object {
  const text = jsonOf(response);
  if (text.length < SHORTEST_PACKED) return new RawJson(text);
  return { packed: deflateRawSync(text, { level: 2 }).toString('base64') };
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
