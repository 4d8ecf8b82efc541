/** Unpacks zip and tar files that nobody has vetted: within a budget, and only into the given folder. */
import { appendFileSync, existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { constants, crc32, gunzipSync } from 'node:zlib';
import { list } from 'tar';
import { getFileNameLowLevel, type Entry } from 'yauzl';
import { MEGABYTE } from '../../../shared/files/text-file.ts';
import { readFileStart } from '../start-advice.ts';
import { decodeName, safePathSegments, unusedName } from './file-names.ts';
import { openZip } from './open-zip.ts';

/** Entries that aren't unpacked. No program needs them, and they can be far larger than the rest. */
const SKIPPED = /^(__MACOSX|__pycache__|\.git|site-packages|\._.*)$/;
const UNICODE_PATH_FIELD = 0x7075;
const SYMBOLIC_LINK = 0o12;
const LONGEST_LINK = 4096;

/** The message completes a sentence that begins with the archive's name. */
export class ArchiveError extends Error {}

/** Shared by nested archives, so that nesting doesn't multiply the limits. */
export class Budget {
  readonly #limits: { readonly megabytes: number; readonly files: number };
  #bytes = 0;
  #files = 0;

  constructor(limits: { readonly megabytes: number; readonly files: number }) {
    this.#limits = limits;
  }

  /** Call this before writing a file. */
  spend(bytes: number): void {
    const { megabytes, files } = this.#limits;
    if (this.#bytes + bytes > megabytes * MEGABYTE) throw new ArchiveError(`unpacks to more than ${megabytes} MB`);
    if (this.#files >= files) throw new ArchiveError(`has more than ${files} files`);
    this.#bytes += bytes;
    this.#files += 1;
  }
}

interface Unpacked {
  /** The links that were left out because they lead to nothing in the archive. */
  readonly links: readonly string[];
  /** The files that got a number because their name was taken, each with that name. */
  readonly numbered: ReadonlyMap<string, string>;
}

export async function unpack(archive: string, folder: string, budget: Budget, stop: AbortSignal): Promise<Unpacked> {
  const target = new Target(folder, budget);
  // Students rename archives to get them past an upload form, so the extension means little.
  const head = readFileStart(archive)?.toString('latin1') ?? '';
  try {
    if (head.startsWith('PK')) await unzip(archive, target, stop);
    else if (head.startsWith('\x1f\x8b') || head.startsWith('ustar', 257)) untar(archive, target);
    else throw new ArchiveError('is not a zip, tar or tar.gz file');
    return { links: target.createLinks(), numbered: target.numbered };
  } catch (error) {
    stop.throwIfAborted();
    if (error instanceof ArchiveError) throw error;
    if (isCompressedFile(Buffer.from(head, 'latin1')))
      throw new ArchiveError('is one compressed file, not a tar.gz file');
    const { syscall, message } = error as NodeJS.ErrnoException;
    throw new ArchiveError(syscall === undefined ? 'is damaged or incomplete' : `could not be unpacked (${message})`);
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

async function unzip(archive: string, target: Target, stop: AbortSignal): Promise<void> {
  const zip = await openZip(archive);
  for await (const entry of zip.eachEntry()) {
    stop.throwIfAborted();
    const name = nameOf(entry);
    if (isSkipped(name)) continue;
    if (entry.isEncrypted()) throw new ArchiveError('needs a password');
    if (!entry.canDecodeFileData()) throw new ArchiveError('uses an unusual kind of compression');
    if (/[/\\]$/.test(name)) {
      target.addFolder(name);
      continue;
    }
    const isLink = entry.externalFileAttributes >>> 28 === SYMBOLIC_LINK && entry.uncompressedSize <= LONGEST_LINK;
    const file = isLink ? null : target.addFile(name, entry.uncompressedSize);
    let checksum = 0;
    let destination = '';
    // The stream fails if an entry is longer than it claims, but it doesn't compare checksums.
    for await (const chunk of (await zip.openReadStreamPromise(entry)) as AsyncIterable<Buffer>) {
      checksum = crc32(chunk, checksum);
      if (file === null) destination += chunk.toString();
      else appendFileSync(file, chunk);
    }
    if (checksum !== entry.crc32) throw new ArchiveError('is damaged or incomplete');
    if (isLink) target.addLink(name, destination);
  }
}

/** macOS writes UTF-8 without setting the flag for it, so the flag is ignored. */
function nameOf({ generalPurposeBitFlag, fileNameRaw, extraFields }: Entry): string {
  return extraFields.some(({ id }) => id === UNICODE_PATH_FIELD)
    ? getFileNameLowLevel(generalPurposeBitFlag, fileNameRaw, extraFields, false)
    : decodeName(fileNameRaw);
}

function untar(archive: string, target: Target): void {
  list({
    file: archive,
    sync: true,
    strict: true,
    onReadEntry(entry) {
      const { path: name, type, size, linkpath = '' } = entry;
      if (isSkipped(name)) return;
      if (type === 'Directory') target.addFolder(name);
      else if (type === 'SymbolicLink') target.addLink(name, linkpath);
      else if (type === 'Link') target.addLink(name, path.posix.relative(path.posix.dirname(name), linkpath));
      else {
        const file = target.addFile(name, size);
        entry.on('data', (chunk) => appendFileSync(file, chunk));
      }
    },
  });
}

function isSkipped(name: string): boolean {
  const segments = safePathSegments(name);
  return segments.length === 0 || segments.some((segment) => SKIPPED.test(segment));
}

/** The folder that an archive is unpacked into. Links are created last, so nothing is ever written through one. */
class Target {
  readonly numbered = new Map<string, string>();
  readonly #root: string;
  readonly #budget: Budget;
  readonly #links: { file: string; destination: string }[] = [];

  constructor(root: string, budget: Budget) {
    this.#root = root;
    this.#budget = budget;
    mkdirSync(root, { recursive: true });
  }

  #place(name: string, bytes: number): string {
    this.#budget.spend(bytes);
    const file = path.join(this.#root, ...safePathSegments(name));
    mkdirSync(path.dirname(file), { recursive: true });
    return file;
  }

  addFolder(name: string): void {
    mkdirSync(this.#place(name, 0), { recursive: true });
  }

  /** Returns the path of a new, empty file. A second entry with the same name doesn't replace the first. */
  addFile(name: string, bytes: number): string {
    const wanted = this.#place(name, bytes);
    const file = unusedName(wanted, existsSync);
    if (file !== wanted) this.numbered.set(file, wanted);
    writeFileSync(file, '', { mode: 0o755 });
    return file;
  }

  addLink(name: string, destination: string): void {
    const file = this.#place(name, 0);
    this.#links.push({ file, destination: path.resolve(path.dirname(file), destination) });
  }

  createLinks(): string[] {
    const isSound = ({ destination }: { destination: string }): boolean =>
      destination.startsWith(this.#root + path.sep) && existsSync(destination);
    const sound = this.#links.filter(isSound);
    const unsound = this.#links.filter((link) => !isSound(link));
    for (const { file, destination } of sound) symlinkSync(path.relative(path.dirname(file), destination), file);
    return unsound.map(({ file }) => file);
  }
}
