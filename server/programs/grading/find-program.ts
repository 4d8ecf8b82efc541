/** Finds a role's program in the copy of a submission, or says what is in the way. */
import { copyFileSync, existsSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { ROLES, type Role } from '../../../shared/paxos/programs/games.ts';
import { packageRoot } from '../../system/package-root.ts';
import { filesNamedBy, manifestsReadBy, wordsOf } from './command-words.ts';
import { ARCHIVE, CODE, DOCUMENT, originalName } from './file-names.ts';
import { isMentioned, sourceOf, type WorkingCopy } from './working-copy.ts';

const INTERPRETERS = new Map([
  ['.py', [process.platform === 'win32' ? 'python' : 'python3']],
  ['.mjs', [process.execPath]],
  ['.cjs', [process.execPath]],
  ['.js', [process.execPath]],
  ['.sh', []],
  ['.exe', []],
  ['', []],
]);

/** What students add to the name of a later version. */
const VERSION = /[ _-]?(v?\d{1,2}|final|new|fixed|latest)(?=\.\w+$)/;
/** Where Moodle and Canvas put what was typed into a form. */
const TYPED_TEXT = /^(onlinetext|text|link)\.html$/;
const SETTINGS = /(makefile|dockerfile|\.(json|toml|ya?ml|lock|xml|mod|sum|cfg|ini|iml|csv|out|h))$/i;
const MOST_NAMED = 4;

export interface Launch {
  readonly cwd: string;
  readonly command: readonly string[];
  /** The file that decided where the command runs, from the root of the submission. */
  readonly file?: string;
  /** The versions of that file which differ from it, and aren't run. */
  readonly passedOver?: readonly string[];
}

type Choice = Required<Pick<Launch, 'file' | 'passedOver'>>;

/** Why a role has no result. `missing` earns nothing, and the others need a person. */
export interface Obstacle {
  readonly status: 'missing' | 'unopened' | 'unclear' | 'ungraded';
  readonly reason: string;
}

/** How to run a role: by the given command, or else by the file that is named after the role. */
export function findProgram(copy: WorkingCopy, role: Role, command: readonly string[] | null): Launch | Obstacle {
  if (copy.levels.flat().length === 0) return notFound(copy, role, 'program');
  return command === null ? byName(copy, role) : byCommand(copy, role, command);
}

function byName(copy: WorkingCopy, role: Role): Launch | Obstacle {
  const found = choose(copy, role, (file) => {
    const { name, ext } = path.parse(plainPath(file));
    return name === role && INTERPRETERS.has(ext);
  });
  if (found === undefined) return notFound(copy, role, `${role}.py, ${role}.mjs, ${role}.js or executable ${role}`);
  if ('status' in found) return found;
  const { dir, base } = path.parse(found.file);
  const ext = path.extname(originalName(base));
  const name = path.extname(base) === ext ? base : supply(copy, found.file, role + ext);
  const command = [...(INTERPRETERS.get(ext.toLowerCase()) ?? []), `.${path.sep}${name}`];
  return { cwd: path.join(copy.root, dir), command, ...found };
}

/** The command runs in the outermost folder from which a file that it names, such as `src/acceptor.rb`, is found. */
function byCommand(copy: WorkingCopy, role: Role, command: readonly string[]): Launch | Obstacle {
  const files = copy.levels.flat();
  const [first] = [...filesNamedBy(command), ...manifestsReadBy(command)]
    .map((wanted) => ({ wanted, at: files.findIndex((file) => isNamed(file, wanted)) }))
    .filter(({ at }) => at !== -1)
    .sort((a, b) => a.at - b.at);
  if (first === undefined) {
    const hasOnlyPapers = files.every((file) => DOCUMENT.test(file) || ARCHIVE.test(file));
    const obstacle = hasOnlyPapers ? notFound(copy, role, 'program') : undefined;
    return obstacle !== undefined && obstacle.status !== 'missing' ? obstacle : { cwd: unwrap(copy, command), command };
  }
  const { wanted } = first;
  const found = choose(copy, role, (file) => isNamed(file, wanted)) ?? notFound(copy, role, wanted);
  if ('status' in found) return found;
  supply(copy, found.file, path.basename(wanted));
  const folders = found.file.split(path.sep).slice(0, -wanted.split(path.sep).length);
  return { cwd: path.join(copy.root, ...folders), command, ...found };
}

/** A path in lower case, with its file's original name. */
export const plainPath = (file: string): string =>
  path.join(path.dirname(file), originalName(path.basename(file))).toLowerCase();

const isNamed = (file: string, wanted: string): boolean =>
  [file.toLowerCase(), plainPath(file)].some((name) => (path.sep + name).endsWith(path.sep + wanted.toLowerCase()));

/** Picks the outermost file that fits. It never guesses between files that differ, unless one supersedes the others. */
function choose(copy: WorkingCopy, role: Role, fits: (file: string) => boolean): Choice | Obstacle | undefined {
  const contentOf = (file: string): Buffer => readFileSync(path.join(copy.root, file));
  const isVersion = (file: string): boolean =>
    (fits(file) || fits(plainPath(file).replace(VERSION, ''))) && isReadable(path.join(copy.root, file));
  const versions = copy.levels.map((level) => level.filter(isVersion));
  // A student may have left a starter beside the real program.
  const written = versions.map((level) => level.filter((file) => !isStarter(file, contentOf(file))));
  const level = written.find((files) => files.some(fits)) ?? written.flat();
  const [file] = level;
  if (file === undefined) {
    const [starter] = versions.flat();
    if (starter === undefined) return undefined;
    const obstacle = notFound(copy, role, `${role} other than the starter`, versions.flat());
    return obstacle.status === 'missing' ? { file: starter, passedOver: [] } : obstacle;
  }
  const passedOver = written.flat().filter((other) => !contentOf(other).equals(contentOf(file)));
  if (passedOver.every((other) => !level.includes(other) && supersedes(file, other))) return { file, passedOver };
  const reason = `Found several programs: ${listOf([file, ...passedOver])}. Keep one, or move each student's folder to the top, and grade again.`;
  return { status: 'unclear', reason };
}

/** Whether the other file is below this one's folder, in a virtual environment, or in the archive that this one is from. */
function supersedes(file: string, other: string): boolean {
  const foldersOf = (one: string): string[] => one.split(path.sep).slice(0, -1);
  const [own, others] = [foldersOf(file), foldersOf(other)];
  if (others.includes('venv')) return true;
  if (own.length < others.length && own.every((folder, i) => folder === others[i])) return true;
  // An archive is unpacked beside itself, or into a folder of its name.
  const unpacked = [others.filter((one) => !ARCHIVE.test(one)), others.map((one) => one.replace(ARCHIVE, ''))];
  const isOrigin = (folders: readonly string[]): boolean => `/${folders.join('/')}`.endsWith(`/${own.join('/')}`);
  return others.some((one) => ARCHIVE.test(one)) && unpacked.some(isOrigin);
}

/** False for a link that leads nowhere, or to a folder. */
const isReadable = (file: string): boolean => existsSync(file) && !existsSync(file + path.sep);

function isStarter(file: string, content: Buffer): boolean {
  const name = path.basename(plainPath(file));
  const starter = path.join(packageRoot(), 'examples/starters', name.endsWith('.py') ? 'python' : 'javascript', name);
  const textOf = (bytes: Buffer): string => bytes.toString().replaceAll('\r\n', '\n');
  return existsSync(starter) && textOf(readFileSync(starter)) === textOf(content);
}

/** Makes the file available under another name in its folder, and returns that name. */
function supply({ root }: WorkingCopy, file: string, name: string): string {
  const [source, target] = [path.join(root, file), path.join(root, path.dirname(file), name)];
  if (isReadable(target) && readFileSync(target).equals(readFileSync(source))) return name;
  // It may be a link, which must not be written through.
  rmSync(target, { force: true });
  copyFileSync(source, target);
  return name;
}

/** A zero is only for a submission in which nothing could be the role's program. */
export function notFound(copy: WorkingCopy, role: Role, wanted: string, ignored: readonly string[] = []): Obstacle {
  const files = copy.levels.flat().filter((file) => !ignored.includes(file));
  if (copy.unopened.length > 0) return { status: 'unopened', reason: copy.unopened.join(' ') };
  if (files.length === 0) return { status: 'missing', reason: 'The submission has no files.' };

  const isFor = (one: Role, file: string): boolean => path.basename(file).toLowerCase().includes(one);
  const isUnexplained = (file: string): boolean =>
    ![DOCUMENT, SETTINGS].some((kind) => kind.test(originalName(path.basename(file)))) &&
    (path.dirname(file).toLowerCase().includes(role) ||
      (!ROLES.some((one) => isFor(one, file)) && !isMentioned(copy.root, files, file)));
  // Beside a starter, only code counts: the output of its check is no program.
  const isCandidate = (file: string): boolean => isFor(role, file) && (ignored.length === 0 || CODE.test(file));
  const named = files.filter((file) => isCandidate(file) && !file.endsWith('.jsonl'));
  const candidates = named.length > 0 ? named : files.filter(isUnexplained);
  if (candidates.length > 0) {
    const advice = `If that is the ${role}, rename or move it, and grade again. A command given with --${role} applies to everyone, so use it with another --out.`;
    return { status: 'unclear', reason: `Found ${listOf(candidates)}, but no ${wanted}. ${advice}` };
  }
  const hasLink = (file: string): boolean =>
    /https?:\/\/|\bgit(hub|lab|ee)\.com\b/.test(sourceOf(path.join(copy.root, file)));
  // The starter's own documents have links too.
  const typed = files.find(
    (file) => TYPED_TEXT.test(file) || (ignored.length === 0 && !file.endsWith('.pdf') && hasLink(file)),
  );
  if (typed !== undefined && files.every((file) => DOCUMENT.test(file))) {
    return { status: 'unclear', reason: `Found text or a link instead of a program. Read ${typed}.` };
  }
  return { status: 'missing', reason: `Found no ${wanted}, only ${listOf(files)}.` };
}

export const listOf = (files: readonly string[]): string =>
  files.slice(0, MOST_NAMED).join(', ') + (files.length > MOST_NAMED ? ` and ${files.length - MOST_NAMED} more` : '');

/** Descends through the folders and archives that only wrap a project, perhaps beside a report. */
function unwrap({ root, levels }: WorkingCopy, command: readonly string[]): string {
  const named = new Set(wordsOf(command).map((word) => path.normalize(word).split(path.sep)[0]));
  const descend = (paths: readonly (readonly string[])[]): string[] => {
    const work = paths.filter(([name = '', ...below]) => below.length > 0 || !DOCUMENT.test(name));
    const loose = work.filter(([name = '']) => !ARCHIVE.test(name));
    const within = loose.length > 0 ? loose : work.filter((segments) => segments.length > 1);
    const name = within[0]?.[0];
    if (name === undefined || named.has(name) || (name === 'src' && work.length < paths.length)) return [];
    const isWrapper = within.every((segments) => segments[0] === name && segments.length > 1);
    return isWrapper ? [name, ...descend(within.map((segments) => segments.slice(1)))] : [];
  };
  return path.join(root, ...descend(levels.flat().map((file) => file.split(path.sep))));
}
