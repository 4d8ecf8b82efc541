/**
 * Compresses WebSocket messages (RFC 7692) without leaving the current turn of the event loop. `ws` takes two turns for
 * each message, in either direction, so on a busy server a dashboard's pings and commands would wait behind all its others.
 *
 * Node can't keep a zlib stream open for synchronous use. Each message gets a new one, whose dictionary is what came before.
 */
import { constants, deflateRawSync, inflateRawSync } from 'node:zlib';

export interface DeflateParams {
  readonly server_max_window_bits?: number;
  readonly server_no_context_takeover?: true;
}

/** A larger window saves few bytes, and zlib reads all of it for each message. */
const WINDOW_BITS = 13;
const LARGEST_WINDOW = 2 ** constants.Z_MAX_WINDOWBITS;
/** Every message would end with these bytes, so they aren't sent. */
const TAIL = Buffer.from([0, 0, 255, 255]);
const OPTIONS = { finishFlush: constants.Z_SYNC_FLUSH, chunkSize: 1024, memLevel: 5 };

/**
 * Matches the messages that may be compressed: frames, the response to `enter`, which holds only what frames do, and the tables
 * of a whole class. Any other response may hold a token or a link beside text that others chose, and its compressed size would leak it.
 */
const COMPRESSIBLE = /^42|^43\d+\[\{"ok":true,"(room|gradebook|records|week|weeks)":/;

export class MessageCompression {
  readonly #negotiated: DeflateParams;
  #sent = Buffer.alloc(0);
  #received = Buffer.alloc(0);

  constructor(negotiated: DeflateParams) {
    this.#negotiated = negotiated;
  }

  /** Null if the message must be sent as it is. */
  deflate(text: string): Buffer | null {
    if (!COMPRESSIBLE.test(text)) return null;
    const { server_max_window_bits: most = WINDOW_BITS, server_no_context_takeover: forgets } = this.#negotiated;
    const bytes = Buffer.from(text);
    const windowBits = Math.min(WINDOW_BITS, most);
    const deflated = deflateRawSync(bytes, { ...OPTIONS, windowBits, dictionary: this.#sent });
    if (!forgets) this.#sent = Buffer.concat([this.#sent, bytes]).subarray(-(2 ** windowBits));
    return deflated.subarray(0, -TAIL.length);
  }

  /** Throws a RangeError if the message has more than `most` bytes. The largest window suits whatever the client uses. */
  inflate(fragments: readonly Buffer[], most: number): Buffer {
    const options = { ...OPTIONS, dictionary: this.#received, maxOutputLength: most };
    const bytes = inflateRawSync(Buffer.concat([...fragments, TAIL]), options);
    this.#received = Buffer.concat([this.#received, bytes]).subarray(-LARGEST_WINDOW);
    return bytes;
  }
}
