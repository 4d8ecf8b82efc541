/** Reads zip and tar files that nobody has vetted, one member at a time. */
import { createReadStream } from 'node:fs';
import path from 'node:path';
import { constants, crc32, gunzipSync } from 'node:zlib';
import { entries } from 'tar';
import { getFileNameLowLevel, type Entry, type ZipFile } from 'yauzl';
import { readFileStart } from '../start-advice.ts';
import { decodeName, safePathSegments } from './file-names.ts';
import { openZip } from './open-zip.ts';

/** Members that aren't read. No program needs them, and they can be far larger than the rest. */
const SKIPPED = /^(__MACOSX|__pycache__|\.git|site-packages|\._.*)$/;
const UNICODE_PATH_FIELD = 0x7075;
const SYMBOLIC_LINK = 0o12;
const LONGEST_LINK = 4096;
const DAMAGED = 'is damaged or incomplete';

/** The message completes a sentence that begins with the name of the archive, or of one of its members. */
export class ArchiveError extends Error {}

export interface Member {
  readonly name: string;
  readonly kind: 'file' | 'folder' | 'link';
  readonly bytes: number;
}

/** Takes a member's content, which for a link is its destination. Neither function may throw. */
export interface Sink {
  write(chunk: Uint8Array): void;
  /** The content can't be read, or what was read is wrong. */
  fail(error: unknown): void;
}

/** Returns null if the member's content isn't wanted. */
type Visit = (member: Member) => Sink | null;

export function archiveErrorOf(error: unknown): ArchiveError {
  if (error instanceof ArchiveError) return error;
  const { syscall, message } = error as NodeJS.ErrnoException;
  return new ArchiveError(syscall === undefined ? DAMAGED : `could not be unpacked (${message})`);
}

export async function readMembers(archive: string, visit: Visit, stop: AbortSignal): Promise<void> {
  // Students rename archives to get them past an upload form, so the extension means little.
  const head = readFileStart(archive)?.toString('latin1') ?? '';
  try {
    if (head.startsWith('PK')) await readZip(archive, visit, stop);
    else if (head.startsWith('\x1f\x8b') || head.startsWith('ustar', 257)) await readTar(archive, visit, stop);
    else throw new ArchiveError('is not a zip, tar or tar.gz file');
  } catch (error) {
    stop.throwIfAborted();
    if (!(error instanceof ArchiveError) && isCompressedFile(Buffer.from(head, 'latin1')))
      throw new ArchiveError('is one compressed file, not a tar.gz file');
    throw archiveErrorOf(error);
  }
}

/** Whether these first bytes are from gzip, and hold something other than a tar file. */
function isCompressedFile(head: Buffer): boolean {
  try {
    const start = gunzipSync(head, { finishFlush: constants.Z_SYNC_FLUSH });
    // A tar file pads the name of its first entry with zeros.
    return start.length > 0 && !start.includes(0);
  } catch {
    return false;
  }
}

async function readZip(archive: string, visit: Visit, stop: AbortSignal): Promise<void> {
  const zip = await openZip(archive);
  for await (const entry of zip.eachEntry()) {
    stop.throwIfAborted();
    const name = nameOf(entry);
    if (isSkipped(name)) continue;
    const bytes = entry.uncompressedSize;
    const isLink = entry.externalFileAttributes >>> 28 === SYMBOLIC_LINK && bytes <= LONGEST_LINK;
    const sink = visit({ name, bytes, kind: /[/\\]$/.test(name) ? 'folder' : isLink ? 'link' : 'file' });
    if (sink !== null) await readContent(zip, entry, sink).catch((error: unknown) => sink.fail(error));
  }
}

async function readContent(zip: ZipFile, entry: Entry, sink: Sink): Promise<void> {
  if (entry.isEncrypted()) throw new ArchiveError('needs a password');
  if (!entry.canDecodeFileData()) throw new ArchiveError('uses an unusual kind of compression');
  let checksum = 0;
  // The stream fails if an entry is longer than it claims, but it doesn't compare checksums.
  for await (const chunk of (await zip.openReadStreamPromise(entry)) as AsyncIterable<Buffer>) {
    checksum = crc32(chunk, checksum);
    sink.write(chunk);
  }
  if (checksum !== entry.crc32) throw new ArchiveError(DAMAGED);
}

/** macOS writes UTF-8 without setting the flag for it, so the flag is ignored. */
function nameOf({ generalPurposeBitFlag, fileNameRaw, extraFields }: Entry): string {
  return extraFields.some(({ id }) => id === UNICODE_PATH_FIELD)
    ? getFileNameLowLevel(generalPurposeBitFlag, fileNameRaw, extraFields, false)
    : decodeName(fileNameRaw);
}

async function readTar(archive: string, visit: Visit, stop: AbortSignal): Promise<void> {
  for await (const entry of entries(createReadStream(archive), { strict: true })) {
    stop.throwIfAborted();
    const { path: name, type, size: bytes, linkpath = '' } = entry;
    if (isSkipped(name)) continue;
    if (type === 'SymbolicLink' || type === 'Link') {
      const destination = type === 'Link' ? path.posix.relative(path.posix.dirname(name), linkpath) : linkpath;
      visit({ name, bytes, kind: 'link' })?.write(Buffer.from(destination));
      continue;
    }
    const sink = visit({ name, bytes, kind: type === 'Directory' ? 'folder' : 'file' });
    if (sink !== null) for await (const chunk of entry.body) sink.write(chunk);
  }
}

function isSkipped(name: string): boolean {
  const segments = safePathSegments(name);
  return segments.length === 0 || segments.some((segment) => SKIPPED.test(segment));
}
