/** Copies a submission to where it will run, and undoes what zipping, uploading and Windows have done to it. */
import { existsSync, lstatSync, readdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { chmod, copyFile, mkdir, readlink, rename, rm, stat, symlink } from 'node:fs/promises';
import path from 'node:path';
import { decodeStrictly, MEGABYTE, unicodeOf } from '#shared/files/text-file.ts';
import { ArchiveError } from './archive-members.ts';
import { Budget, unpack } from './archives.ts';
import { joinPathBytes, type Entry } from './download.ts';
import {
  ARCHIVE,
  CLUTTER,
  CODE,
  decodeName,
  DOCUMENT_PATTERN,
  isWithin,
  originalName,
  pathWithin,
  unusedName,
  wordPattern,
} from './file-names.ts';
import { FormerNames } from './former-names.ts';
import type { Submission } from './layouts.ts';

const LIMITS = { megabytes: 500, files: 50_000 };
const DEEPEST_NESTING = 4;
const VIRTUAL_ENVIRONMENT = /^venv$/;

export interface WorkingCopy {
  readonly root: string;
  /** The paths from the root, one list for each level of folders. Archives' levels follow all the others. */
  readonly levels: readonly (readonly string[])[];
  /** A sentence about each archive that couldn't be unpacked whole, and about links that were left out. */
  readonly unopened: readonly string[];
  readonly names: FormerNames;
}

interface Link {
  readonly file: string;
  readonly destination: string;
}

/** Each archive becomes a folder of the same name. `commands` is the text of the commands that will run in the copy. */
export async function makeWorkingCopy(
  parts: Submission<Entry>['parts'],
  root: string,
  commands: string,
  stop: AbortSignal,
): Promise<WorkingCopy> {
  await mkdir(root);
  const names = new FormerNames(root);
  const links: Link[] = [];
  const lastNumbers = new Map<string, number>();
  const copy = async (source: Buffer, name: string, isFolder: boolean, listed?: string): Promise<void> => {
    stop.throwIfAborted();
    const target = pathWithin(root, name);
    if (!isFolder && !name.endsWith('\\'))
      return names.add(await copyExecutable(source, target, lastNumbers), target, listed);
    if (name !== '') names.add(target, target, listed);
    await mkdir(target, { recursive: true });
    for (const entry of isFolder ? readdirSync(source, { withFileTypes: true, encoding: 'buffer' }) : []) {
      const from = joinPathBytes(source, entry.name);
      const own = decodeName(entry.name);
      if (entry.isDirectory() || entry.isFile()) await copy(from, `${name}/${own}`, entry.isDirectory());
      else if (entry.isSymbolicLink()) links.push({ destination: await readlink(from), file: pathWithin(target, own) });
    }
  };
  for (const { entry, path: name } of parts) await copy(entry.location, name, entry.isFolder, entry.name);
  // Links come last, so that nothing is written through one.
  const lost = await createInnerLinks(root, links);

  const unopened = [...lostLinkWords(root, lost, names, 'submission'), ...(await unpackArchives(root, names, stop))];
  const files = filesByDepth(root).flat();
  for (const file of files) repairEncoding(path.join(root, file));
  restoreNames(root, names, files, commands);
  const levels = filesByDepth(root);
  if (process.platform !== 'win32') for (const file of levels.flat()) repairScript(path.join(root, file));
  return { root, levels, unopened, names };
}

/** Unpacking often loses the permission to execute. Returns the copy's path, which is numbered if `target` is taken. */
async function copyExecutable(source: Buffer, target: string, lastNumbers: Map<string, number>): Promise<string> {
  await mkdir(path.dirname(target), { recursive: true });
  const file = unusedName(target, existsSync, lastNumbers);
  await copyFile(source, file);
  await chmod(file, (await stat(source)).mode | 0o700);
  return file;
}

/** Returns the links that were left out because they lead out of the copy. */
async function createInnerLinks(root: string, links: readonly Link[]): Promise<string[]> {
  const lost: string[] = [];
  for (const { file, destination } of links) {
    const folder = path.dirname(file);
    const target = path.resolve(folder, destination);
    // The destination is rewritten, because a `..` after another link could still lead out.
    if (isWithin(root, target)) await symlink(path.relative(folder, target) || '.', file);
    else lost.push(file);
  }
  return lost;
}

/** A sentence about the first link that could have been the student's work, unlike those of a virtual environment. */
function lostLinkWords(root: string, links: readonly string[], names: FormerNames, container: string): string[] {
  const lost = links
    .map((link) => path.relative(root, link))
    .find((link) => !link.split(path.sep).some((one) => one === 'bin' || CLUTTER.test(one)));
  if (lost === undefined) return [];
  return [`${names.downloaded(lost)} is a link to a file outside the ${container}. Ask for the file.`];
}

async function unpackArchives(root: string, names: FormerNames, stop: AbortSignal): Promise<string[]> {
  const budget = new Budget(LIMITS);
  const unopened: string[] = [];
  const tried = new Set<string>();
  const isWaiting = (file: string): boolean =>
    ARCHIVE.test(file) && !tried.has(file) && lstatSync(path.join(root, file)).isFile();
  for (let depth = 0; depth <= DEEPEST_NESTING; depth += 1) {
    const archives = filesByDepth(root).flat().filter(isWaiting);
    if (archives.length === 0) break;
    for (const name of archives) {
      tried.add(name);
      const file = path.join(root, name);
      const moved = `${root}.archive`;
      await rename(file, moved);
      try {
        if (depth === DEEPEST_NESTING) throw new ArchiveError('is inside too many other archives');
        const unpacked = await unpack(moved, file, budget, stop);
        if (unpacked.failed[0] !== undefined) throw unpacked.failed[0].error;
        for (const [numbered, wanted] of unpacked.numbered) names.add(numbered, wanted);
        unopened.push(...lostLinkWords(root, unpacked.links, names, 'archive'));
      } catch (error) {
        if (!(error instanceof ArchiveError)) throw error;
        unopened.push(
          `${names.downloaded(name)} ${error.message}. Unpack it yourself or ask for another, and grade again.`,
        );
        await rm(file, { recursive: true, force: true });
        await rename(moved, file);
      }
    }
  }
  return unopened;
}

/** Lists the files as `WorkingCopy.levels` does. Links to folders aren't followed, because they can form a cycle. */
export function filesByDepth(root: string, depth = Infinity): string[][] {
  const levels: string[][] = [];
  let postponed: string[] = [];
  for (let folders = ['']; folders.length > 0 && levels.length < depth;) {
    const files: string[] = [];
    const next: string[] = [];
    for (const folder of folders) {
      const entries = readdirSync(path.join(root, folder), { withFileTypes: true });
      // Beginners sometimes keep their code in a virtual environment, but never in its subfolders.
      const isEnvironment =
        VIRTUAL_ENVIRONMENT.test(path.basename(folder)) || entries.some(({ name }) => name === 'pyvenv.cfg');
      for (const entry of entries.filter(({ name }) => !CLUTTER.test(name))) {
        const file = path.join(folder, entry.name);
        if (!entry.isDirectory()) files.push(file);
        else if (ARCHIVE.test(entry.name) || VIRTUAL_ENVIRONMENT.test(entry.name)) postponed.push(file);
        else if (!isEnvironment || !/^(bin|lib|lib64|include|scripts|share)$/i.test(entry.name)) next.push(file);
      }
    }
    levels.push(files.sort());
    [folders, postponed] = next.length > 0 ? [next, postponed] : [postponed, []];
  }
  return levels;
}

/** The bytes of a file as Latin-1, or nothing if it is a link, large or binary. */
export function readSourceText(file: string): string {
  const stats = lstatSync(file, { throwIfNoEntry: false });
  const text = stats?.isFile() === true && stats.size < MEGABYTE ? readFileSync(file, 'latin1') : '';
  return text.includes('\0') ? '' : text;
}

const wordsIn = (text: string): readonly string[] => text.match(/[\w-]+/g) ?? [];

/** Those of the files that one of the other sources refers to by name, as an import does. Each source is read once. */
export function mentionedFiles(root: string, sources: readonly string[], files: readonly string[]): Set<string> {
  const byLastWord = new Map<string | undefined, { file: string; pattern: RegExp }[]>();
  for (const file of files) {
    const { name } = path.parse(file);
    const word = wordsIn(name).at(-1);
    const namesakes = byLastWord.get(word) ?? [];
    namesakes.push({ file, pattern: new RegExp(wordPattern(name)) });
    byLastWord.set(word, namesakes);
  }
  const mentioned = new Set<string>();
  for (const source of files.length === 0 ? [] : sources.filter((one) => !DOCUMENT_PATTERN.test(one))) {
    const text = readSourceText(path.join(root, source));
    const candidates = [...new Set(wordsIn(text))].flatMap((word) => byLastWord.get(word) ?? []);
    for (const { file, pattern } of candidates) {
      if (file !== source && !mentioned.has(file) && pattern.test(text)) mentioned.add(file);
    }
  }
  return mentioned;
}

/** Renames `helper-1.py` to `helper.py`, so that it can be imported, unless the student has chosen that name. */
function restoreNames(root: string, names: FormerNames, files: readonly string[], commands: string): void {
  const originalOf = (file: string): string => path.join(path.dirname(file), originalName(path.basename(file)));
  const copies = new Map<string, number>();
  for (const original of files.map(originalOf)) copies.set(original, (copies.get(original) ?? 0) + 1);
  const sources = files.filter((file) => !DOCUMENT_PATTERN.test(originalOf(file)) && !ARCHIVE.test(file));
  const renamed = sources.filter((file) => originalOf(file) !== file && copies.get(originalOf(file)) === 1);
  const mentioned = mentionedFiles(root, sources, renamed);
  for (const file of renamed) {
    const original = originalOf(file);
    const { name, base } = path.parse(file);
    const hasMark = !path.basename(original).startsWith(name);
    if (commands.includes(hasMark ? name : base) || (hasMark && mentioned.has(file))) continue;
    const target = path.join(root, original);
    if (statSync(target, { throwIfNoEntry: false })?.isDirectory() === true) continue;
    renameSync(path.join(root, file), target);
    names.add(target, path.join(root, file));
  }
}

export const isScript = (file: string, source: string): boolean =>
  /(\.(ba)?sh|\b(gnu)?makefile)$/i.test(file) || /^(\xEF\xBB\xBF)?#!/.test(source);

/** The files that a build reads besides the code. */
const BUILD_FILE = /(\.h(h|pp|xx)?|^(gnu)?makefile|^requirements\.txt)$/i;

/** Notepad and PowerShell can write UTF-16, which interpreters and compilers don't read. */
function repairEncoding(file: string): void {
  const name = originalName(path.basename(file));
  const stats = CODE.test(name) || BUILD_FILE.test(name) ? lstatSync(file) : null;
  if (stats?.isFile() !== true || stats.size >= MEGABYTE) return;
  const bytes = readFileSync(file);
  const hasMark = ['fffe', 'feff'].includes(bytes.toString('hex', 0, 2));
  const text = hasMark ? decodeStrictly(bytes, unicodeOf(bytes)) : null;
  if (text !== null) writeFileSync(file, text);
}

/** Neither the system nor a shell can read a script with a byte order mark or CRLF. */
function repairScript(file: string): void {
  const source = readSourceText(file);
  const repaired = source.replace(/^\xEF\xBB\xBF/, '').replaceAll('\r\n', '\n');
  if (repaired !== source && isScript(file, source)) writeFileSync(file, repaired, 'latin1');
}
