/** Finds the submissions in an LMS's download, and the programs in a submission. */
import { existsSync, readdirSync, readFileSync, statSync, type Dirent } from 'node:fs';
import { chmod, copyFile, mkdir, readlink, stat, symlink } from 'node:fs/promises';
import path from 'node:path';
import type { Role } from '../../../shared/paxos/programs/games.ts';
import { packageRoot } from '../../system/package-root.ts';

/** A folder with this file holds feedback, so it is no submission. */
export const FEEDBACK_MARK = '.three-armies-feedback';

const ARCHIVE = /\.(zip|rar|7z|tar|tgz|tar\.(gz|bz2|xz))$/i;
const CLUTTER = /^(\.|__MACOSX$|__pycache__$|node_modules$|venv$|Thumbs\.db$|desktop\.ini$)/;
/** How many levels of folders in a submission are searched. */
const DEPTH = 5;
const INTERPRETERS = new Map([
  ['.py', [process.platform === 'win32' ? 'python' : 'python3']],
  ['.mjs', [process.execPath]],
  ['.cjs', [process.execPath]],
  ['.js', [process.execPath]],
  ['.sh', []],
  ['.exe', []],
  ['', []],
]);

export interface Entry {
  readonly name: string;
  /** In bytes, because a name from a zip file may not be UTF-8. */
  readonly location: Buffer;
  readonly isFolder: boolean;
}

export interface Launch {
  readonly cwd: string;
  readonly command: readonly string[];
}

/** Why a role can't be run. `missing` earns nothing, and the others need a person. */
export interface Obstacle {
  readonly status: 'missing' | 'unopened' | 'unclear';
  readonly reason: string;
}

/** Chinese editions of Windows write the names in a zip file as GBK. */
function decode(name: Buffer): string {
  const text = name.toString();
  return text.includes('\uFFFD') ? new TextDecoder('gb18030').decode(name) : text;
}

const inside = (folder: Buffer, name: Buffer | string): Buffer =>
  Buffer.concat([folder, Buffer.from(path.sep), Buffer.from(name)]);

const list = (folder: Buffer): Dirent<Buffer>[] => readdirSync(folder, { withFileTypes: true, encoding: 'buffer' });

function leadsToFolder(link: Buffer): boolean {
  try {
    return statSync(link).isDirectory();
  } catch {
    return false;
  }
}

/** Links to folders count only on request, because they can form a circle. */
function entriesOf(folder: Buffer | string, followsLinks = false): Entry[] {
  const parent = Buffer.from(folder);
  return list(parent)
    .map((entry) => {
      const location = inside(parent, entry.name);
      const isFolder = entry.isDirectory() || (followsLinks && leadsToFolder(location));
      return { name: decode(entry.name), location, isFolder };
    })
    .filter(({ name }) => !CLUTTER.test(name))
    .sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
}

/** Each subfolder is a submission, and so is an archive that hasn't been unpacked beside itself. */
export function findSubmissions(folder: Buffer): { submissions: Entry[]; strays: Entry[] } {
  const entries = entriesOf(folder, true).filter(({ location }) => !existsSync(inside(location, FEEDBACK_MARK)));
  const folders = entries.filter(({ isFolder }) => isFolder);
  const isUnopened = ({ name }: Entry): boolean =>
    ARCHIVE.test(name) && !folders.some((one) => one.name === name.replace(ARCHIVE, ''));
  const submissions = entries.filter((entry) => entry.isFolder || isUnopened(entry));
  const [only] = submissions;
  if (submissions.length === 1 && only?.isFolder && holdsClass(only)) return findSubmissions(only.location);
  return { submissions, strays: entries.filter((entry) => !submissions.includes(entry)) };
}

/** Whether a folder only wraps the download. One student's folder has files of its own, or a folder for each role. */
function holdsClass({ location }: Entry): boolean {
  const entries = entriesOf(location, true);
  const isOwn = ({ name, isFolder }: Entry): boolean =>
    isFolder ? /^(acceptor|proposer|src)$/i.test(name) : /^(acceptor|proposer)\b/i.test(name);
  return entries.filter(({ isFolder }) => isFolder).length > 1 && !entries.some(isOwn);
}

/** The copy is writable, and its files are executable, because unpacking often loses that permission. */
export async function copySubmission(from: Buffer, to: string, stop: AbortSignal): Promise<void> {
  await mkdir(to);
  for (const entry of list(from)) {
    stop.throwIfAborted();
    const [source, target] = [inside(from, entry.name), path.join(to, decode(entry.name))];
    if (entry.isDirectory()) await copySubmission(source, target, stop);
    else if (entry.isSymbolicLink()) await symlink(await readlink(source), target);
    else if (entry.isFile()) {
      await copyFile(source, target);
      await chmod(target, (await stat(source)).mode | 0o700);
    }
  }
}

/** The files of a submission, one list for each level of folders. */
function levelsOf(root: string): string[][] {
  const levels: string[][] = [];
  for (let folders = [root]; folders.length > 0 && levels.length < DEPTH;) {
    const entries = folders.flatMap((folder) => entriesOf(folder));
    levels.push(entries.filter(({ isFolder }) => !isFolder).map(({ location }) => location.toString()));
    folders = entries.filter(({ isFolder }) => isFolder).map(({ location }) => location.toString());
  }
  return levels;
}

/** How to run a role in the copy of a submission: by the given command, or else by the file that is named after it. */
export function findProgram(root: string, role: Role, command: readonly string[] | null): Launch | Obstacle {
  const levels = levelsOf(root);
  const files = levels.flat();
  const archive = files.find((file) => ARCHIVE.test(file));
  const unopened: Obstacle | undefined = archive === undefined ? undefined : notUnpacked(path.relative(root, archive));
  if (files.length === 0) return { status: 'missing', reason: 'The submission has no files.' };

  if (command !== null) {
    const cwd = folderNamedBy(command, files);
    const isPacked = files.every((file) => ARCHIVE.test(file) || /\.(txt|html|pdf)$/i.test(file));
    if (cwd === undefined && isPacked && unopened !== undefined) return unopened;
    return { cwd: cwd ?? unwrapped(root), command };
  }

  const isProgram = (file: string): boolean => {
    const { name, ext } = path.parse(file.toLowerCase());
    return name === role && INTERPRETERS.has(ext);
  };
  // A student may have left a starter beside the real program.
  const written = levels.map((level) => level.filter((file) => isProgram(file) && !isStarter(file)));
  const [file = files.find(isProgram), ...others] = written.find((level) => level.length > 0) ?? [];
  if (file === undefined) {
    return (
      unopened ?? { status: 'missing', reason: `Found no ${role}.py, ${role}.mjs, ${role}.js or executable ${role}.` }
    );
  }
  if (others.length > 0) {
    const names = [file, ...others].map((one) => path.relative(root, one)).join(', ');
    return { status: 'unclear', reason: `Found several programs: ${names}. Keep one, and grade again.` };
  }
  const interpreter = INTERPRETERS.get(path.extname(file).toLowerCase()) ?? [];
  return { cwd: path.dirname(file), command: [...interpreter, `.${path.sep}${path.basename(file)}`] };
}

export const notUnpacked = (name: string): Obstacle => ({
  status: 'unopened',
  reason: `Unpack ${name}, and grade again.`,
});

function isStarter(file: string): boolean {
  const language = file.endsWith('.py') ? 'python' : 'javascript';
  const starter = path.join(packageRoot(), 'examples', 'starters', language, path.basename(file));
  return existsSync(starter) && existsSync(file) && readFileSync(starter).equals(readFileSync(file));
}

/** The outermost folder from which a word of the command, such as `src/acceptor.rb`, leads to a file. */
function folderNamedBy(command: readonly string[], files: readonly string[]): string | undefined {
  const endings = command
    .flatMap((word) => [word, ...word.split(/[\s"';&|]+/)])
    .filter((word) => /[./]/.test(word) && !path.isAbsolute(word))
    .map((word) => path.sep + path.normalize(word));
  return files.flatMap((file) =>
    endings.filter((end) => file.endsWith(end)).map((end) => file.slice(0, -end.length)),
  )[0];
}

function unwrapped(folder: string): string {
  const [only, ...others] = entriesOf(folder).filter(({ name }) => !ARCHIVE.test(name));
  return only?.isFolder && others.length === 0 ? unwrapped(only.location.toString()) : folder;
}
