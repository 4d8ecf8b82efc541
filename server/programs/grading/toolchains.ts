/**
 * Finds the files that interpreters and compilers need, wherever they are installed. Only the grader's own command and PATH decide
 * what is found, and never a submission.
 */
import { existsSync, lstatSync, readdirSync, readlinkSync, realpathSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import { readFileStart } from '../start-advice.ts';
import { commandTokens } from './command-words.ts';

/** What a submission's own script, Makefile or #! line may call, although the grader's command doesn't name it. */
const LANGUAGE_TOOL =
  /^(python|pypy|node|npm|deno|bun|ruby|perl|php|lua|javac?|go|cargo|rustc|[gc]?make|g?cc|[cg]\+\+|clang(\+\+)?|(ba)?sh)[\d.-]*$/;
const PROGRAM_FOLDER = /^(bin|libexec|shims)$/;
/** The parts of an installation. Its folder may hold more, such as Cargo's credentials or the project around a virtual environment. */
const COMMON_PART = /^(bin|lib(64|exec)?|include|share|pyvenv\.cfg|.+-linux-gnu)$/;
/** The further parts of pyenv and its kin, Java, Go and Cargo, each with a file by which it is recognised. */
const SPECIAL_PARTS = [
  { sign: 'shims', part: /^(shims|versions?|plugins|\w+env\.d)$/ },
  { sign: 'bin/java', part: /^(conf|jre|release)$/ },
  { sign: 'pkg/tool', part: /^(src|pkg|go\.env|VERSION)$/ },
  { sign: 'bin/cargo', part: /^registry$/ },
];
const LANGUAGE_LIBRARY = /^((python|pypy|perl)[\d.]*|ruby|node_modules|lib.+\.so[\d.]*)$/;

/** The files and folders that these shell lines or words need. A path that they name counts, even if it is no program. */
export function toolchainPaths(words: readonly string[]): string[] {
  const names = new Set(commandTokens(words));
  const isWanted = (name: string): boolean => names.has(name) || LANGUAGE_TOOL.test(name);
  const named = words.flatMap(absolutePathsIn);
  // The command may extend the PATH, as a virtual environment's `bin/activate` does.
  const added = named.map((file) => path.dirname(file)).filter((folder) => path.basename(folder) === 'bin');
  const listed = (process.env['PATH'] ?? '').split(path.delimiter).filter((folder) => path.isAbsolute(folder));
  const onPath = [...listed, ...named, ...added].flatMap((folder) => entriesOf(folder, isWanted));
  const tools = new Set([process.execPath, ...named, ...onPath].filter(isFile));
  // The loop also visits the tools that it adds.
  for (const tool of tools) for (const next of toolsBehind(tool).filter(isFile)) tools.add(next);
  return [...named, ...tools, ...[...tools].flatMap(installationOf)].filter(existsSync);
}

/** A path may be the whole text, be quoted, or be in a list such as a class path. */
function absolutePathsIn(text: string): string[] {
  const expanded = text.replaceAll(/(?<![\w/])~(?=\/)|\$HOME\b|\$\{HOME\}/g, homedir);
  const quoted = [...expanded.matchAll(/(["'])(.*?)\1/g)].map(([, , inside = '']) => inside);
  return [expanded, ...quoted, ...expanded.split(/[\s"';&|<>()=:*]+/)]
    .map((word) => word.replace(/^-[IL]/, ''))
    .filter((word) => path.isAbsolute(word) && !/^\/(dev|proc|sys)(\/|$)/.test(word))
    .map((word) => path.resolve(word));
}

/** The programs that this one stands for, as a link, a wrapper script or a virtual environment's Python does. */
function toolsBehind(tool: string): string[] {
  const folder = path.dirname(tool);
  const linked = lstatSync(tool).isSymbolicLink() ? [path.resolve(folder, readlinkSync(tool))] : [];
  const head = readFileStart(tool)?.toString() ?? '';
  const calls = head.startsWith('#!') ? (head.match(/(?<=^#!|\bexec ).*/gm) ?? []) : [];
  const settings = readFileStart(path.join(folder, '../pyvenv.cfg'))?.toString() ?? '';
  const base = /^home = (.*)/m.exec(settings)?.[1];
  const pythons = base === undefined ? [] : [path.join(base, 'python3')];
  return [realpathSync(tool), ...linked, ...calls.flatMap(absolutePathsIn), ...pythons];
}

function installationOf(tool: string): string[] {
  const folder = path.dirname(tool);
  if (!PROGRAM_FOLDER.test(path.basename(folder))) return [];
  const prefix = path.dirname(folder);
  // Here, `bin` and `share` may hold the grader's own scripts and data.
  const isPersonal = ['/', homedir(), path.join(homedir(), '.local')].some((one) => isSameFolder(one, prefix));
  if (isPersonal) return entriesOf(path.join(prefix, 'lib'), (name) => LANGUAGE_LIBRARY.test(name));
  const special = SPECIAL_PARTS.filter(({ sign }) => existsSync(path.join(prefix, sign)));
  const parts = entriesOf(prefix, (name) => COMMON_PART.test(name) || special.some(({ part }) => part.test(name)));
  return [...parts, ...keptElsewhere(path.basename(tool))];
}

/** Rustup's compilers, and the packages from `pip install --user`. */
function keptElsewhere(name: string): string[] {
  if (/^(cargo|rustc)$/.test(name)) return [process.env['RUSTUP_HOME'] ?? path.join(homedir(), '.rustup')];
  if (!name.startsWith('python')) return [];
  return entriesOf(path.join(homedir(), '.local/lib'), (entry) => entry.startsWith('python'));
}

const isSameFolder = (one: string, other: string): boolean =>
  existsSync(one) && realpathSync(one) === realpathSync(other);

const isFile = (file: string): boolean => existsSync(file) && statSync(file).isFile();

/** The paths of the entries whose names fit. A folder that can't be read has none. */
export function entriesOf(folder: string, fits: (name: string) => boolean): string[] {
  try {
    return readdirSync(folder)
      .filter(fits)
      .map((name) => path.join(folder, name));
  } catch {
    return [];
  }
}
