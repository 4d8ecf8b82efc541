/**
 * Decides whether a program failed because of this machine, its command or where its files are. A program can print anything and
 * exit with any code, so its output only says where to look, and every finding is confirmed on the machine itself.
 */
import { spawnSync } from 'node:child_process';
import { accessSync, constants, existsSync, statfsSync } from 'node:fs';
import path from 'node:path';
import { MEGABYTE } from '#shared/files/text-file.ts';
import type { Role } from '#shared/learning/lab/role.ts';
import { readFileStart } from '../start-advice.ts';
import { errorMessageIn } from '../stderr.ts';
import { commandFault } from './command-faults.ts';
import { filesNamedBy, folderEnteredBy, manifestsReadBy, shellLineOf, commandTokens } from './command-words.ts';
import { ARCHIVE, CODE, originalName, wordPattern } from './file-names.ts';
import { fileListWords, notFound, type LaunchSpec, type Obstacle } from './find-program.ts';
import { isScript, readSourceText, type WorkingCopy } from './working-copy.ts';

const ABSENCE =
  /not found|no such file|(can[’']?t|cannot|could not|unable to) (open|find|cd|read|access)|not recognized|no (rule to make|targets)|ENOENT|no POM/i;
/** A version manager or an app store may leave a stand-in for these on the PATH. */
const OFTEN_STUBBED = /^(python|ruby|node)[\d.]*$/;
/** How shells, `env`, `make` and `cmd` name a command that they can't find. */
const UNKNOWN_COMMAND = [
  /([\w./+-]+)[’']?: (?:(?:command )?not found|No such file or directory|bad interpreter|cannot execute: required)/gi,
  /command not found: ([\w./+-]+)/g,
  /'([\w./+-]+)' is not recognized/g,
];
const UNKNOWN_MODULE = /(?:No module named|Cannot find (?:module|package)) '([^']+)'/;
const LOADER_ERROR =
  /Exec format error|cannot execute|error while loading shared libraries|version `\w+_[\d.]+' not found/;
const PROBE_MS = 10_000;

export interface ProgramFailure {
  readonly copy: WorkingCopy;
  /** The words that put a command into the program's sandbox, where a tool must be looked for. */
  readonly wrapper: readonly string[];
  readonly role: Role;
  readonly launch: LaunchSpec;
  /** The check's own message, which a program can't forge. */
  readonly error: string;
  readonly stderr: string;
  /** Whether it has finished a game. An error in input line 1 is then that of a later process. */
  readonly hasPlayed: boolean;
}

export const isBeforeFirstAnswer = (error: string): boolean =>
  /^(Cannot run|The output begins|(?!The program wrote too many).*\n {2}Input line 1:)/.test(error);

/** Null if the failure is the program's own. */
export function diagnoseFailure(failure: ProgramFailure): Obstacle | null {
  const { copy, launch, error, stderr, hasPlayed } = failure;
  const fault = !hasPlayed && isBeforeFirstAnswer(error) ? commandFault(copy, launch, error, stderr) : null;
  if (fault !== null) return machineFault(`${fault}, and grade again.`);
  const hasNotStarted = error.startsWith('Cannot run');
  const hasAnswered = !hasNotStarted && !/^The program (exited|was ended).*\n {2}Input line 1:/.test(error);
  const lasting = brokenSandbox(failure) ?? fullDisk(failure) ?? missingModule(failure) ?? pythonPackaging(failure);
  if (lasting !== null || hasAnswered || (hasPlayed && !hasNotStarted)) return lasting;
  return (
    missingTool(failure) ??
    unrunnableFile(failure) ??
    unknownLanguage(failure) ??
    absentFile(failure, hasNotStarted) ??
    (hasNotStarted ? machineFault(error) : null)
  );
}

const machineFault = (reason: string): Obstacle => ({ status: 'ungraded', reason });

function brokenSandbox({ wrapper, stderr }: ProgramFailure): Obstacle | null {
  if (!/^bwrap: /m.test(stderr) || succeeds(...wrapper, '/bin/sh', '-c', ':')) return null;
  return machineFault(`The sandbox did not start (${errorMessageIn(stderr)}). Correct that, and grade again.`);
}

function fullDisk({ copy, stderr }: ProgramFailure): Obstacle | null {
  if (!/No space left|ENOSPC/.test(stderr)) return null;
  const { bavail, bsize } = statfsSync(copy.root);
  // Allow a margin, because a compiler deletes its unfinished output, which frees some space again.
  const isFull = bavail * bsize < 50 * MEGABYTE;
  return isFull ? machineFault('The disk with the temporary folder is full. Free some space, and grade again.') : null;
}

/** Explains a failed import, if the student has submitted the module or declared it as a dependency. */
function missingModule({ copy, stderr }: ProgramFailure): Obstacle | null {
  const name = UNKNOWN_MODULE.exec(stderr)?.[1];
  if (name === undefined) return null;
  const files = copy.levels.flat();
  const declarations = files.filter((file) => /\b(requirements\.txt|pyproject\.toml|package\.json)$/.test(file));
  const word = new RegExp(wordPattern(name), 'i');
  if (declarations.some((file) => word.test(readSourceText(path.join(copy.root, file))))) {
    return machineFault(`The package ${name} is not installed on this machine. Install it, and grade again.`);
  }
  const stemOf = (file: string): string => originalName(path.basename(file)).replace(CODE, '').toLowerCase();
  const sent = files.find((file) => stemOf(file) === stemOf(name) && CODE.test(originalName(path.basename(file))));
  // Where the command's own file is missing, `absentFile` has the better explanation.
  if (sent === undefined || /requireStack: \[\]/.test(stderr)) return null;
  // An ES module must spell out the extension, on any machine.
  if (path.resolve(copy.root, name) === path.join(copy.root, sent.replace(CODE, ''))) return null;
  const reason = `The program can't import ${path.basename(name)}, but there is ${copy.names.downloaded(sent)}. Rename or move it, and grade again.`;
  return { status: 'unclear', reason };
}

/** A Python package may be imported under another name than it is installed by, or be the program's own folder. */
function pythonPackaging({ copy, wrapper, role, launch: { command }, stderr }: ProgramFailure): Obstacle | null {
  const name = /^ModuleNotFoundError: No module named '(\w+)'/m.exec(stderr)?.[1];
  const files = copy.levels.flat();
  const sourcesOf = (kind: RegExp): string[] =>
    files.filter((file) => kind.test(file)).map((file) => readSourceText(path.join(copy.root, file)));
  const isInPackage =
    name === undefined
      ? /^ImportError: attempted relative import/m.test(stderr) &&
        sourcesOf(/\.py$/).some((text) => /^\s*from \./m.test(text))
      : files.some(
          (file) =>
            file.endsWith('.py') &&
            path
              .dirname(file)
              .split(path.sep)
              .some((one) => one.replace(ARCHIVE, '') === name),
        );
  if (isInPackage) {
    const reason = `The program imports its own files as a package. Add a script that starts it with "python3 -m" as ${role.name}.sh in the folder above, and grade again.`;
    return { status: 'unclear', reason };
  }
  if (name === undefined) return null;
  const listed = sourcesOf(/\bpyproject\.toml$/).map(
    (text) => /^dependencies *= *\[([^]*?)\] *$/m.exec(text)?.[1] ?? '',
  );
  const declared = [
    ...sourcesOf(/\brequirements\.txt$/).flatMap((text) => text.match(/^[a-z\d][\w.-]*/gim) ?? []),
    ...listed.flatMap((text) => text.match(/(?<=(^|,)\s*["'])[a-z\d][\w.-]*/gi) ?? []),
  ];
  if (declared.length === 0) return null;
  const python = commandTokens(command).find((word) => /^python[\d.]*$/.test(word)) ?? 'python3';
  const probe = 'import sys, importlib.metadata as m; [m.version(name) for name in sys.argv[1:]]';
  if (succeeds(...wrapper, python, '-c', probe, ...declared)) return null;
  return machineFault(
    `The program can't import ${name}, and this machine lacks a package that it declares (${fileListWords(declared)}). Install them, and grade again.`,
  );
}

/** A file without an extension or a #! line is run by the shell, whatever its language. */
function unknownLanguage({ launch: { command, cwd } }: ProgramFailure): Obstacle | null {
  const file = commandTokens(command).find((word) => /^\.\/[^.]+$/.test(word));
  const source = file === undefined ? '' : readSourceText(path.resolve(cwd, file));
  if (file === undefined || source === '' || source.startsWith('#!')) return null;
  if (succeeds('/bin/sh', '-n', path.resolve(cwd, file))) return null;
  const reason = `${path.basename(file)} has no extension and no #! line, and is not a shell script. Add one of them, and grade again.`;
  return { status: 'unclear', reason };
}

/** The text in which a file names the tools that it runs, if it runs any. */
export function callsIn(file: string, source: string): string | undefined {
  // Make calls its default compilers even if the Makefile doesn't name them.
  if (/\bmakefile$/i.test(file)) return `${source} cc g++`;
  if (/^#!(?!.*sh\b)/.test(source)) return source.split('\n', 1)[0];
  return isScript(file, source) || path.basename(file) === 'package.json' ? source : undefined;
}

function missingTool({ copy, wrapper, launch: { command, cwd }, error, stderr }: ProgramFailure): Obstacle | null {
  const scripts = copy.levels.flat().flatMap((file) => callsIn(file, readSourceText(path.join(copy.root, file))) ?? []);
  // Whether the command or a script runs this tool. A name before a colon is only part of a message that a script prints.
  const isCalled = (tool: string): boolean => {
    const call = new RegExp(String.raw`(?<![./])${wordPattern(tool)}(?![:.])`);
    return [...command, ...scripts].some((text) => call.test(text));
  };
  // A script may carry on without a command, and then fail for a reason of its own.
  const isFatal = error.includes('code 127') || ABSENCE.test(errorMessageIn(stderr));
  const matches = isFatal ? UNKNOWN_COMMAND.flatMap((pattern) => [...stderr.matchAll(pattern)]) : [];
  const reported = matches.map(([, tool = '']) => tool);
  // The instructor's command may hide its stderr.
  const line = error.includes('code 127') ? (shellLineOf(command) ?? '') : '';
  const steps = /PATH=|activate/.test(line) ? [] : line.replaceAll(/"[^"]*"|'[^']*'/g, '""').split(/&&|;|\|/);
  const started = [command[0] ?? '', ...steps.map((step) => step.trim().split(' ', 1).join())];
  const suspects = [
    ...started,
    ...[...started, ...reported].map((file) =>
      file.includes('/') ? interpreterOf(path.resolve(cwd, file)) : undefined,
    ),
    ...reported.filter((tool) => isCalled(tool) && !CODE.test(tool) && !isArgument(tool, stderr)),
  ];
  const missing = suspects.find((tool) => tool !== undefined && isToolName(tool) && !isInstalled(tool, wrapper));
  if (missing === undefined) return null;
  return machineFault(
    isInstalled(missing, [])
      ? `${missing} is installed, but the sandbox hides it or its files. Name them in the command, and grade again.`
      : `${missing} is not installed on this machine, or is not on the PATH. Install it, and grade again.`,
  );
}

const isToolName = (word: string): boolean => path.isAbsolute(word) || /^\w[\w.+-]*$/.test(word);

/** Whether stderr names the word as an argument rather than a command, as in `cat: notes: No such file or directory`. */
function isArgument(word: string, stderr: string): boolean {
  const complaint = new RegExp(String.raw`^(.*)${wordPattern(word)}[’']?: No such file`, 'm').exec(stderr)?.[1];
  return complaint !== undefined && !/\b(env|g?make(\[\d+\])?|line \d+): [‘']?$/.test(complaint);
}

function interpreterOf(script: string): string | undefined {
  return /^#!\s*(?:\S*\/env\s+(?:-S\s+)?)?(\S+)/.exec(readFileStart(script)?.toString() ?? '')?.[1];
}

const succeeds = (...[file = '', ...args]: readonly string[]): boolean =>
  spawnSync(file, args, { stdio: 'ignore', timeout: PROBE_MS }).status === 0;

/** Whether the tool is an interpreter that can run an empty program. A relative path would be a file of the submission. */
export const isWorkingInterpreter = (tool: string, wrapper: readonly string[]): boolean =>
  isToolName(tool) && OFTEN_STUBBED.test(path.basename(tool, '.exe')) && succeeds(...wrapper, tool, '-');

function isInstalled(tool: string, wrapper: readonly string[]): boolean {
  if (OFTEN_STUBBED.test(tool)) return succeeds(...wrapper, tool, '--version');
  if (process.platform === 'win32') return path.isAbsolute(tool) ? existsSync(tool) : succeeds('where', tool);
  return succeeds(...wrapper, '/bin/sh', '-c', 'command -v "$0"', tool);
}

function unrunnableFile({ launch: { command, cwd }, stderr }: ProgramFailure): Obstacle | null {
  const own = readFileStart(process.execPath)?.toString('latin1') ?? '';
  for (const file of filesNamedBy(command)) {
    const head = readFileStart(path.resolve(cwd, file))?.toString('latin1');
    if (head === undefined) continue;
    const isElf = head.startsWith('\x7FELF');
    const isBinary = isElf || (/^(MZ|\xCF\xFA\xED\xFE)/.test(head) && head.includes('\0'));
    // Bytes 18 and 19 of an ELF file name its processor.
    const isForeign = !own.startsWith(head.slice(0, 2)) || (isElf && head.slice(18, 20) !== own.slice(18, 20));
    if (isBinary && (isForeign || LOADER_ERROR.test(stderr))) {
      return machineFault(`${file} was built for another system. Build it on this machine, and grade again.`);
    }
  }
  try {
    // Every file of the copy is executable, unless its disk is mounted with `noexec`.
    const file = filesNamedBy(command).find((one) => readFileStart(path.resolve(cwd, one)) !== null);
    if (file !== undefined && /Permission denied/.test(stderr)) accessSync(path.resolve(cwd, file), constants.X_OK);
    return null;
  } catch {
    return machineFault('Programs may not run in the temporary folder. Set TMPDIR to another, and grade again.');
  }
}

/** Finds a missing file that the command needs. If a build failed instead, stderr doesn't complain about the file. */
function absentFile(
  { copy, role, launch: { command, cwd }, stderr }: ProgramFailure,
  hasNotStarted: boolean,
): Obstacle | null {
  const complaints = stderr.split('\n').filter((line) => ABSENCE.test(line));
  const isMissed = (file: string): boolean =>
    hasNotStarted || complaints.some((line) => new RegExp(wordPattern(path.basename(file)) + '(?!\\.\\w)').test(line));
  const folder = folderEnteredBy(command);
  const absent = [
    ...[...(folder === undefined ? [] : [folder]), ...filesNamedBy(command)].filter(isMissed),
    ...(complaints.length === 0 ? [] : manifestsReadBy(command)),
  ].find((file) => !existsSync(path.resolve(cwd, file)));
  return absent === undefined ? null : notFound(copy, role, absent);
}
