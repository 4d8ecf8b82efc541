/**
 * A WebSocket that sends all frames from one turn of the event loop in one write. A system call costs more than a
 * frame. In a busy game, an active player gets several frames per turn.
 */
import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { WebSocket, WebSocketServer, type ServerOptions } from 'ws';
import { MESSAGE_BYTES } from '#shared/wire/wire.ts';
import { MessageCompression, type DeflateParams } from './message-compression.ts';

type Callback = (error?: Error) => void;

/** In characters. `bufferedAmount` does not include the batch, so this limits the uncounted data. */
const LONGEST_BATCH = 16 * 1024;

/** A connection inflates about this many bytes before others get a turn. Each message costs `MESSAGE` more, however short it is. */
const INFLATED_AT_ONCE = 128 * 1024;
const MESSAGE = 1024;

const TEXT = '\x81';
const COMPRESSED_TEXT = '\xc1';
const CLOSE_CODES = { invalid: 1007, tooLong: 1009 };

/** What `ws` has but its types don't: the TCP socket under a WebSocket, and its extensions. */
interface Internals {
  readonly _socket: Duplex | null;
  readonly _extensions: {
    readonly 'permessage-deflate'?: {
      readonly params: DeflateParams;
      decompress: (fragment: Buffer, isLast: boolean, done: (error: unknown, bytes?: Buffer) => void) => void;
    };
  };
}

class BatchingWebSocket extends WebSocket {
  /** Frames of this turn, one character a byte. */
  #batch = '';
  /** Callbacks of the frames that are not written yet. */
  #callbacks: Callback[] = [];
  #compression: MessageCompression | null = null;

  /** Takes the place of the compression in `ws`, if any was negotiated. `longest` is the most bytes that a message may have. */
  takeOverCompression(longest: number): void {
    const extension = (this as unknown as Internals)._extensions['permessage-deflate'];
    if (extension === undefined) return;
    const compression = (this.#compression = new MessageCompression(extension.params));
    const fragments: Buffer[] = [];
    let inflated = 0;
    extension.decompress = (fragment, isLast, done) => {
      fragments.push(fragment);
      try {
        const bytes = isLast ? compression.inflate(fragments.splice(0), longest) : Buffer.alloc(0);
        inflated += bytes.length + MESSAGE;
        if (inflated > INFLATED_AT_ONCE) inflated = 0;
        // `done` starts on the next message, so calling it synchronously would deepen the stack each time.
        if (inflated === 0) setImmediate(done, null, bytes);
        else process.nextTick(done, null, bytes);
      } catch (error) {
        this.close(error instanceof RangeError ? CLOSE_CODES.tooLong : CLOSE_CODES.invalid);
        done(error);
      }
    };
  }

  /**
   * Calls the callback before the write. Pending data shows in `bufferedAmount`, and the socket reports its own errors.
   * Engine.IO holds back further frames until the callback, and then passes them all together.
   */
  override send(data: unknown, options?: unknown, done?: Callback): void {
    const callback = typeof options === 'function' ? (options as Callback) : done;
    const frame = this.readyState === WebSocket.OPEN && typeof data === 'string' ? this.#frameFor(data) : null;
    if (frame !== null) {
      if (this.#batch === '' && unwritten.push(this) === 1) process.nextTick(writeAll);
      this.#batch += frame;
      if (callback !== undefined) this.#callbacks.push(callback);
      if (this.#batch.length > LONGEST_BATCH) this.writeBatch();
    } else {
      this.writeBatch();
      super.send(data as string, { compress: false });
      callback?.();
    }
  }

  override close(code?: number, reason?: string | Buffer): void {
    this.writeBatch();
    super.close(code, reason);
  }

  /** Has Engine.IO pass the frames that it is holding back. */
  collect(): void {
    while (this.#callbacks.length > 0) {
      const callbacks = this.#callbacks;
      this.#callbacks = [];
      for (const callback of callbacks) callback();
    }
  }

  writeBatch(): void {
    this.collect();
    if (this.#batch === '') return;
    (this as unknown as Internals)._socket?.write(this.#batch, 'latin1');
    this.#batch = '';
  }

  /** Null for uncompressed text that isn't ASCII, which is left to `ws`. */
  #frameFor(text: string): string | null {
    const deflated = this.#compression?.deflate(text);
    if (deflated) return frameOf(COMPRESSED_TEXT, deflated.toString('latin1'));
    return Buffer.byteLength(text) === text.length ? frameOf(TEXT, text) : null;
  }
}

const unwritten: BatchingWebSocket[] = [];

/** A system call leaves the processor's caches cold, so all frames are built before the first write. */
function writeAll(): void {
  const sockets = unwritten.splice(0);
  for (const socket of sockets) socket.collect();
  for (const socket of sockets) socket.writeBatch();
}

/** A whole message as a server frames it (RFC 6455, 5.2), each character a byte. */
function frameOf(kind: string, bytes: string): string {
  const { length } = bytes;
  if (length < 126) return `${kind}${String.fromCharCode(length)}${bytes}`;
  if (length < 2 ** 16) return `${kind}\x7e${String.fromCharCode(length >> 8, length & 255)}${bytes}`;
  return `${kind}\x7f\0\0\0\0${String.fromCharCode(length >>> 24, (length >> 16) & 255, (length >> 8) & 255, length & 255)}${bytes}`;
}

export class BatchingServer extends WebSocketServer {
  constructor(options: ServerOptions) {
    super({ ...options, perMessageDeflate: true, WebSocket: BatchingWebSocket });
  }

  /** Every browser offers compression, but only a dashboard, which follows all the games of a class, is worth its cost. */
  override handleUpgrade(
    request: IncomingMessage,
    tcp: Duplex,
    head: Buffer,
    opened: (socket: WebSocket, request: IncomingMessage) => void,
  ): void {
    if (!/[?&]compress=1(&|$)/.test(request.url ?? '')) delete request.headers['sec-websocket-extensions'];
    super.handleUpgrade(request, tcp, head, (socket) => {
      (socket as BatchingWebSocket).takeOverCompression(this.options.maxPayload ?? MESSAGE_BYTES);
      opened(socket, request);
    });
  }
}
