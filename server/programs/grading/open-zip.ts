/** Opens a zip file even if bytes follow its end, as when `tar` or a transfer has padded it to a whole block. */
import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { fromRandomAccessReaderPromise, RandomAccessReader, type ZipFile } from 'yauzl';
import { MEGABYTE } from '#shared/files/text-file.ts';

const OPTIONS = { decodeStrings: false };
const MAX_PADDING = 16 * MEGABYTE;
/** The "end of central directory" record, with the offsets of its fields, and what precedes it in a ZIP64 file. */
const END = { signature: 'PK\x05\x06', length: 22, directorySize: 12, directoryStart: 16, commentLength: 20 };
const LOCATOR = { signature: 'PK\x06\x07', length: 20 };

const CHUNK = 256 * 1024;

/** Reads synchronously. A zip file takes two small reads for each name, and the thread pool would take far longer than those. */
class FileReader extends RandomAccessReader {
  readonly #file: string;

  constructor(file: string) {
    super();
    this.#file = file;
  }

  override read(
    buffer: Buffer,
    offset: number,
    length: number,
    position: number,
    done: (error: Error | null) => void,
  ): void {
    try {
      this.#bytesAt(position, length).copy(buffer, offset);
      setImmediate(done, null);
    } catch (error) {
      setImmediate(done, error as Error);
    }
  }

  override _readStreamForRange(start: number, end: number): Readable {
    return Readable.from(this.#chunks(start, end), { objectMode: false });
  }

  *#chunks(start: number, end: number): Generator<Buffer> {
    for (let at = start; at < end; at += CHUNK) yield this.#bytesAt(at, Math.min(CHUNK, end - at));
  }

  #bytesAt(position: number, length: number): Buffer {
    const bytes = Buffer.allocUnsafe(length);
    const descriptor = openSync(this.#file, 'r');
    try {
      if (readSync(descriptor, bytes, 0, length, position) < length) throw new Error('The zip file ends too soon.');
      return bytes;
    } finally {
      closeSync(descriptor);
    }
  }
}

export async function openZip(file: string): Promise<ZipFile> {
  try {
    return await fromRandomAccessReaderPromise(new FileReader(file), statSync(file).size, OPTIONS);
  } catch (error) {
    const size = await unpaddedSize(file);
    if (size === null) throw error;
    return fromRandomAccessReaderPromise(new FileReader(file), size, OPTIONS);
  }
}

async function unpaddedSize(file: string): Promise<number | null> {
  const handle = await open(file);
  try {
    const { size } = await handle.stat();
    const tail = Buffer.alloc(Math.min(size, MAX_PADDING));
    const start = size - tail.length;
    await handle.read(tail, 0, tail.length, start);
    const at = tail.lastIndexOf(END.signature, -END.length);
    if (at === -1) return null;
    // In a file that was cut short, the last record may be that of a zip file inside it.
    const isOwn = tail.readUInt32LE(at + END.directoryStart) + tail.readUInt32LE(at + END.directorySize) === start + at;
    const isZip64 = tail.toString('latin1', at - LOCATOR.length, at).startsWith(LOCATOR.signature);
    return isOwn || isZip64 ? start + at + END.length + tail.readUInt16LE(at + END.commentLength) : null;
  } finally {
    await handle.close();
  }
}
