/** Finds a role's program in the copy of a submission, or says what is in the way. */
import { copyFileSync, existsSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import type { Role } from '#shared/learning/lab/role.ts';
import { labOf } from '#shared/protocols/labs.ts';
import { packageRoot } from '../../system/package-root.ts';
import { filesNamedBy, manifestsReadBy, commandTokens } from './command-words.ts';
import { ARCHIVE, CODE, DOCUMENT_PATTERN, mentionsRole, originalName } from './file-names.ts';
import { mentionedFiles, readSourceText, type WorkingCopy } from './working-copy.ts';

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
/** Words that students put in the name of a file that isn't meant to be graded. */
const SET_ASIDE = /(?<![a-z])(old(er)?|bak|backups?|orig(inal)?|prev(ious)?|drafts?|broken|tests?)(?![a-z])|旧|备份/i;
/** The files in which Moodle and Canvas put text that a student typed into a form. */
const TYPED_TEXT = /^(onlinetext|text|link)\.html$/;
const SETTINGS = /(makefile|dockerfile|\.(json|toml|ya?ml|lock|xml|mod|sum|cfg|ini|iml|csv|out|h))$/i;
const MAX_NAMED = 4;

export interface LaunchSpec {
  readonly cwd: string;
  readonly command: readonly string[];
  /** The file that decided where the command runs, from the root of the submission. */
  readonly file?: string;
  /** Says which file was used, if it had another name or there are other versions. Otherwise it is empty. */
  readonly note?: string;
}

/** Why a role has no result. `missing` scores zero, and the other statuses need a person to look at them. */
export interface Obstacle {
  readonly status: 'missing' | 'unopened' | 'unclear' | 'ungraded';
  readonly reason: string;
}

/** How to run a role: by the given command, or else by the file that is named after the role. */
export function findProgram(copy: WorkingCopy, role: Role, command: readonly string[] | null): LaunchSpec | Obstacle {
  if (copy.levels.flat().length === 0) return notFound(copy, role, 'program');
  return command === null ? byName(copy, role) : byCommand(copy, role, command);
}

function byName(copy: WorkingCopy, role: Role): LaunchSpec | Obstacle {
  const isExact = (file: string): boolean => {
    const { name, ext } = path.parse(file.toLowerCase());
    return name === role.name && INTERPRETERS.has(ext);
  };
  const found = choose(copy, role, isExact, (file) => isExact(plainPath(file)));
  if (found === undefined)
    return notFound(copy, role, `${role.name}.py, ${role.name}.mjs, ${role.name}.js or executable ${role.name}`);
  if ('status' in found) return found;
  const { dir, base } = path.parse(found.file);
  const ext = path.extname(originalName(base));
  const name = path.extname(base) === ext ? base : supply(copy, found.file, role.name + ext);
  const command = [...(INTERPRETERS.get(ext.toLowerCase()) ?? []), `.${path.sep}${name}`];
  return { cwd: path.join(copy.root, dir), command, ...found };
}

/** The command runs in the outermost folder from which a file that it names, such as `src/acceptor.rb`, is found. */
function byCommand(copy: WorkingCopy, role: Role, command: readonly string[]): LaunchSpec | Obstacle {
  const files = copy.levels.flat();
  const [first] = [...filesNamedBy(command), ...manifestsReadBy(command)]
    .map((wanted) => ({ wanted, at: files.findIndex((file) => isNamed(file, wanted)) }))
    .filter(({ at }) => at !== -1)
    .sort((a, b) => a.at - b.at);
  if (first === undefined) {
    const hasOnlyPapers = files.every((file) => DOCUMENT_PATTERN.test(file) || ARCHIVE.test(file));
    const obstacle = hasOnlyPapers ? notFound(copy, role, 'program') : undefined;
    return obstacle !== undefined && obstacle.status !== 'missing' ? obstacle : { cwd: unwrap(copy, command), command };
  }
  const { wanted } = first;
  const isExact = (file: string): boolean => path.basename(file) === path.basename(wanted);
  const found = choose(copy, role, isExact, (file) => isNamed(file, wanted)) ?? notFound(copy, role, wanted);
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

const preferring = (files: readonly string[], test: (file: string) => boolean): readonly string[] =>
  files.some(test) ? files.filter(test) : files;

/** Picks the outermost file that fits, and among those the one with the exact name. It never guesses between equals. */
function choose(
  copy: WorkingCopy,
  role: Role,
  isExact: (file: string) => boolean,
  fits: (file: string) => boolean,
): { file: string; note: string } | Obstacle | undefined {
  const { root, levels, names } = copy;
  const contentOf = (file: string): Buffer => readFileSync(path.join(root, file));
  const isVersion = (file: string): boolean => fits(file) || fits(plainPath(file).replace(VERSION, ''));
  const related = levels
    .flat()
    .filter((file) => isVersion(file) || (isFor(role, file) && CODE.test(file)))
    .filter((file) => isReadable(path.join(root, file)));
  const versions = related.filter(isVersion);
  // A student may have left a starter beside the real program.
  const starters = related.filter((file) => isStarter(role, file, contentOf(file)));
  const setAside = related.filter((file) => SET_ASIDE.test(path.basename(file)));
  const written = preferring(versions, (file) => !starters.includes(file));
  const kept = preferring(written, (file) => !isSetAsideFolder(file));
  const current = preferring(kept, fits);
  const [outermost] = current;
  if (outermost === undefined) return undefined;
  if (starters.includes(outermost)) {
    const obstacle = notFound(copy, role, `${role.title ?? role.name} other than the starter`, [
      ...starters,
      ...setAside,
    ]);
    if (obstacle.status !== 'missing') return obstacle;
  }

  // Depth says nothing about files in different archives.
  const level = new Set(levels.find((files) => files.includes(outermost)));
  const peers = current.filter((one) => !fits(one) || level.has(one) || !one.startsWith(archiveOf(outermost)));
  const [file = outermost, ...equals] = preferring(peers, (one) => isExact(names.uploaded(one)));
  const differs = (other: string): boolean => !starters.includes(other) && !contentOf(other).equals(contentOf(file));
  if (equals.some(differs)) {
    const reason = `Found several programs: ${namesOf(copy, [file, ...equals.filter(differs)])}. Keep one, or move each student's folder to the top, and grade again.`;
    return { status: 'unclear', reason };
  }

  const imported = mentionedFiles(root, [file], related);
  const isUnused = (other: string): boolean =>
    isFor(role, file) && !/test/i.test(path.basename(other)) && !imported.has(other);
  const passedOver = related.filter((other) => differs(other) && (fits(other) || isUnused(other)));
  const used = `Used ${names.downloaded(file)}`;
  if (passedOver.length > 0) return { file, note: `${used}, and passed over ${namesOf(copy, passedOver)}.` };
  return { file, note: isExact(names.uploaded(file)) ? '' : `${used} for the ${role.title ?? role.name}.` };
}

const isFor = (role: Role, file: string): boolean => mentionsRole(path.basename(file), role);

/** Only the whole name of a folder counts, because `lab-starter` may well hold the finished work. */
const isSetAsideFolder = (file: string): boolean => /(^|[/\\])(old|backups?|旧版?|备份)[/\\]/i.test(file);

/** The path of the innermost archive that a file is from, with a final separator, or nothing. */
function archiveOf(file: string): string {
  const folders = file.split(path.sep).slice(0, -1);
  const depth = folders.findLastIndex((folder) => ARCHIVE.test(folder)) + 1;
  return [...folders.slice(0, depth), ''].join(path.sep);
}

/** False for a link that leads nowhere, or to a folder. */
const isReadable = (file: string): boolean => existsSync(file) && !existsSync(file + path.sep);

function isStarter(role: Role, file: string, content: Buffer): boolean {
  const name = role.name + path.extname(plainPath(file));
  const starter = path.join(packageRoot(), 'examples/starters', name.endsWith('.py') ? 'python' : 'javascript', name);
  const textOf = (bytes: Buffer): string => bytes.toString().replaceAll('\r\n', '\n');
  return existsSync(starter) && textOf(readFileSync(starter)) === textOf(content);
}

/** Makes the file available under another name in its folder, and returns that name. */
function supply({ root }: WorkingCopy, file: string, name: string): string {
  const source = path.join(root, file);
  const target = path.join(root, path.dirname(file), name);
  if (isReadable(target) && readFileSync(target).equals(readFileSync(source))) return name;
  // The target may be a link, which must not be written through.
  rmSync(target, { force: true });
  copyFileSync(source, target);
  return name;
}

/** Explains why no program was found. It gives a zero only if nothing in the submission could be the role's program. */
export function notFound(copy: WorkingCopy, role: Role, wanted: string, ignored: readonly string[] = []): Obstacle {
  const files = copy.levels.flat().filter((file) => !ignored.includes(file));
  if (copy.unopened.length > 0) return { status: 'unopened', reason: copy.unopened.join(' ') };
  if (files.length === 0) return { status: 'missing', reason: 'The submission has no files.' };

  const imported = mentionedFiles(copy.root, files, files);
  const isUnexplained = (file: string): boolean =>
    ![DOCUMENT_PATTERN, SETTINGS].some((kind) => kind.test(originalName(path.basename(file)))) &&
    (mentionsRole(path.dirname(file), role) ||
      (!labOf(role).roles.some((one) => isFor(one, file)) && !imported.has(file)));
  // Beside a starter, only code counts: the output of its check is no program.
  const isCandidate = (file: string): boolean => isFor(role, file) && (ignored.length === 0 || CODE.test(file));
  const named = files.filter((file) => isCandidate(file) && !file.endsWith('.jsonl'));
  const candidates = named.length > 0 ? named : files.filter(isUnexplained);
  if (candidates.length > 0) {
    const advice = `If that is the ${role.title ?? role.name}, rename or move it, and grade again. A command given with --${role.name} applies to everyone, so use it with another --out.`;
    return { status: 'unclear', reason: `Found ${namesOf(copy, candidates)}, but no ${wanted}. ${advice}` };
  }
  const hasLink = (file: string): boolean =>
    /https?:\/\/|\bgit(hub|lab|ee)\.com\b/.test(readSourceText(path.join(copy.root, file)));
  // The starter's own documents have links too.
  const typed = files.find(
    (file) => TYPED_TEXT.test(file) || (ignored.length === 0 && !file.endsWith('.pdf') && hasLink(file)),
  );
  if (typed !== undefined && files.every((file) => DOCUMENT_PATTERN.test(file))) {
    return {
      status: 'unclear',
      reason: `Found text or a link instead of a program. Read ${copy.names.downloaded(typed)}.`,
    };
  }
  return { status: 'missing', reason: `Found no ${wanted}, only ${namesOf(copy, files)}.` };
}

const namesOf = ({ names }: WorkingCopy, files: readonly string[]): string =>
  fileListWords(files.map((file) => names.downloaded(file)));

export const fileListWords = (files: readonly string[]): string =>
  files.slice(0, MAX_NAMED).join(', ') + (files.length > MAX_NAMED ? ` and ${files.length - MAX_NAMED} more` : '');

/** Descends through the folders and archives that only wrap a project, perhaps beside a report. */
function unwrap({ root, levels }: WorkingCopy, command: readonly string[]): string {
  const named = new Set(commandTokens(command).map((word) => path.normalize(word).split(path.sep)[0]));
  const descend = (paths: readonly (readonly string[])[]): string[] => {
    const work = paths.filter(([name = '', ...below]) => below.length > 0 || !DOCUMENT_PATTERN.test(name));
    const loose = work.filter(([name = '']) => !ARCHIVE.test(name));
    const within = loose.length > 0 ? loose : work.filter((segments) => segments.length > 1);
    const name = within[0]?.[0];
    if (name === undefined || named.has(name) || (name === 'src' && work.length < paths.length)) return [];
    const isWrapper = within.every((segments) => segments[0] === name && segments.length > 1);
    return isWrapper ? [name, ...descend(within.map((segments) => segments.slice(1)))] : [];
  };
  return path.join(root, ...descend(levels.flat().map((file) => file.split(path.sep))));
}
