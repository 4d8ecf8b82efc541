/** What the name of a file in a submission says about it, and how to undo what happened to it on the way. */
import { createHash } from 'node:crypto';
import path from 'node:path';
import { decodeStrictly } from '#shared/files/text-file.ts';

/** Canvas numbers a second `lab.tar.gz` as `lab.tar-1.gz`. */
export const ARCHIVE = /(\.tar)?\.(zip|rar|7z|tar|tgz|gz|bz2|xz|zst)$/i;
export const CLUTTER = /^(\.|(__MACOSX|__pycache__|node_modules|site-packages|Thumbs\.db|desktop\.ini)$)/;
export const DOCUMENT_PATTERN = /(\.(txt|md|html?|pdf|docx?|odt|rtf|png|jpe?g|log|jsonl)|\b(README|LICENSE))$/i;
export const CODE =
  /\.(py[3cw]?|ipynb|[cm]?[jt]s|(ba)?sh|rb|pl|php|lua|r|jl|java|jar|class|kts?|scala|clj|c|cc|cpp|cxx|cs|fsx?|go|rs|zig|swift|dart|hs|ml|rkt|erl|exs?|exe|bat|cmd|ps1)$/i;

/** What a browser, a file manager or an LMS adds to the name of a second copy. */
const COPY_MARK =
  /(\s*[(（]\d+[)）]|[- ]\d{1,3}|-[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}|(\s+-)?\s+(copy|副本)|的副本)$/i;

/** The upper half of code page 437. */
const CP437 =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u00A0';

/** Windows writes the names in a zip file as GBK in Chinese editions, and as CP437 in Western ones. */
export function decodeName(bytes: Uint8Array): string {
  // One accented letter and the ASCII letter after it are often valid GBK too.
  const hasWide = bytes.some((byte, i) => byte > 0xa0 && (bytes[i + 1] ?? 0) > 0xa0);
  return (
    decodeStrictly(bytes, 'utf-8') ??
    (hasWide ? decodeStrictly(bytes, 'gb18030') : null) ??
    Array.from(bytes, (byte) => CP437[byte - 0x80] ?? String.fromCharCode(byte)).join('')
  );
}

/** Splits at either kind of slash. Like `unzip`, it drops drives and `..`, so the path can't lead out of a folder. */
export const safePathSegments = (name: string): string[] =>
  name
    .replace(/^[a-z]:(?=[/\\])/i, '')
    .replaceAll(process.platform === 'win32' ? /[\0:*?"<>|]/g : /\0/g, '_')
    .split(/[/\\]/)
    .filter((segment) => !/^\.{0,2} *$/.test(segment));

/** In bytes. File systems allow 255 for a name, and macOS 1,024 for a path. The rest is for a copy's number and the root. */
const LONGEST = { name: 240, folders: 600 };
/** How many characters a shortened name keeps at each end. Each may take four bytes. */
const KEPT_END = 28;

/** A name that a file system takes. A longer one loses its middle, and a hash keeps it apart from similar names. */
export function fittingName(name: string): string {
  if (Buffer.byteLength(name) <= LONGEST.name) return name;
  const characters = Array.from(name);
  const hash = createHash('sha256').update(name).digest('hex').slice(0, 8);
  return `${characters.slice(0, KEPT_END).join('')}~${hash}~${characters.slice(-KEPT_END).join('')}`;
}

/** Where a file with this name, from an archive or an LMS, goes below `root`. Folders that nest too deeply become a part of its name. */
export function pathWithin(root: string, name: string): string {
  const segments = safePathSegments(name).map(fittingName);
  let bytes = 0;
  const deepest = segments.findIndex((segment) => (bytes += Buffer.byteLength(segment) + 1) > LONGEST.folders);
  if (deepest === -1) return path.join(root, ...segments);
  return path.join(root, ...segments.slice(0, deepest), fittingName(segments.slice(deepest).join('_')));
}

/** Whether the file is the folder itself or lies below it, going by their paths alone. */
export const isWithin = (folder: string, file: string): boolean =>
  path.join(file, path.sep).startsWith(path.join(folder, path.sep));

/** The name that the student gave a file: `acceptor (1).py`, `acceptor-2.PY` and `acceptor.py.txt` are `acceptor.py`. */
export function originalName(file: string): string {
  const { name, ext } = path.parse(file);
  const stem = name.replace(COPY_MARK, '') || name;
  // When Windows hides extensions, an editor may add a second one.
  const isDoubled = CODE.test(stem) && ['.txt', path.extname(stem).toLowerCase()].includes(ext.toLowerCase());
  const original = isDoubled ? stem : stem + (/^\.(py|[cm]?js|sh)$/i.test(ext) ? ext.toLowerCase() : ext);
  return original === file ? file : originalName(original);
}

/**
 * `file` itself if it isn't taken, or else the first free one of `name (2).ext`, `name (3).ext`, …
 * `lastNumbers` lets a caller with many files of one name continue where the last search ended.
 */
export function unusedName(
  file: string,
  isTaken: (file: string) => boolean,
  lastNumbers = new Map<string, number>(),
): string {
  const { dir, name, ext } = path.parse(file);
  let free = file;
  while (isTaken(free)) {
    const number = (lastNumbers.get(file) ?? 1) + 1;
    lastNumbers.set(file, number);
    free = path.join(dir, `${name} (${number})${ext}`);
  }
  return free;
}

/** Matches the word on its own, and not as a part of a longer name. */
export const wordPattern = (word: string): string =>
  String.raw`(?<![\w-])${word.replaceAll(/[\\^$.*+?()[\]{}|]/g, String.raw`\$&`)}(?![\w-])`;

/** Whether a name such as `MyRaft.java` contains the role's name. The word "draft" doesn't count as "raft". */
export const mentionsRole = (text: string, role: { readonly name: string }): boolean =>
  text
    .replaceAll(/[Dd]raft|DRAFT/g, '')
    .toLowerCase()
    .includes(role.name);
