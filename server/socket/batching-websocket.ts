/**
 * A WebSocket that sends all frames from one turn of the event loop in one write. A system call costs more than a
 * frame. In a busy game, an active player gets several frames per turn.
 */
import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { WebSocket, WebSocketServer, type ServerOptions } from 'ws';

type Callback = (error?: Error) => void;

/** In characters. `bufferedAmount` does not include the batch, so this limits the uncounted data. */
const LONGEST_BATCH = 16 * 1024;

/**
 * Frames, and the response to `enter`, which holds only what frames do. Any other response may hold a secret beside text
 * that others chose, and its compressed size would leak it.
 */
export const COMPRESSIBLE = /^42|^43\d+\[\{"ok":true,"room":\{/;

/** A small window keeps zlib at about 60 kB for each connection that asks for compression. */
export const COMPRESSION = { serverMaxWindowBits: 13, clientMaxWindowBits: 10, zlibDeflateOptions: { memLevel: 5 } };

class BatchingWebSocket extends WebSocket {
  /** Frames of this turn, one character a byte. */
  #batch = '';
  /** Callbacks of the frames that are not written yet. */
  #callbacks: Callback[] = [];

  /**
   * Calls the callback before the write. Pending data shows in `bufferedAmount`, and the socket reports its own errors.
   * Engine.IO holds back further frames until the callback, and then passes them all together.
   */
  override send(data: unknown, options?: unknown, done?: Callback): void {
    const callback = typeof options === 'function' ? (options as Callback) : done;
    if (this.readyState === WebSocket.OPEN && this.extensions === '' && isAscii(data)) {
      if (this.#batch === '') process.nextTick(writeBatch, this);
      this.#batch += frameOf(data);
      if (callback !== undefined) this.#callbacks.push(callback);
      if (this.#batch.length > LONGEST_BATCH) this.writeBatch();
    } else {
      this.writeBatch();
      super.send(data as string, { compress: typeof data === 'string' && COMPRESSIBLE.test(data) });
      callback?.();
    }
  }

  override close(code?: number, reason?: string | Buffer): void {
    this.writeBatch();
    super.close(code, reason);
  }

  writeBatch(): void {
    while (this.#callbacks.length > 0) {
      const callbacks = this.#callbacks;
      this.#callbacks = [];
      for (const callback of callbacks) callback();
    }
    if (this.#batch === '') return;
    // Not in the types: the TCP socket under it.
    const { _socket: socket } = this as unknown as { readonly _socket: Duplex | null };
    socket?.write(this.#batch, 'latin1');
    this.#batch = '';
  }
}

/** One function for all sockets, of which there may be thousands. */
function writeBatch(socket: BatchingWebSocket): void {
  socket.writeBatch();
}

function isAscii(data: unknown): data is string {
  return typeof data === 'string' && Buffer.byteLength(data) === data.length;
}

/** A whole text message as a server frames it (RFC 6455, 5.2), each character a byte. Anything else is left to `ws`. */
function frameOf(ascii: string): string {
  const { length } = ascii;
  if (length < 126) return `\x81${String.fromCharCode(length)}${ascii}`;
  if (length < 2 ** 16) return `\x81\x7e${String.fromCharCode(length >> 8, length & 255)}${ascii}`;
  return `\x81\x7f\0\0\0\0${String.fromCharCode(length >>> 24, (length >> 16) & 255, (length >> 8) & 255, length & 255)}${ascii}`;
}

export class BatchingServer extends WebSocketServer {
  constructor(options: ServerOptions) {
    super({ ...options, perMessageDeflate: COMPRESSION, WebSocket: BatchingWebSocket });
  }

  /** Every browser offers compression, but only a dashboard, which follows all the games of a class, is worth its memory. */
  override handleUpgrade(
    request: IncomingMessage,
    ...rest: [Duplex, Buffer, (socket: WebSocket, request: IncomingMessage) => void]
  ): void {
    if (!/[?&]compress=1(&|$)/.test(request.url ?? '')) delete request.headers['sec-websocket-extensions'];
    super.handleUpgrade(request, ...rest);
  }
}
