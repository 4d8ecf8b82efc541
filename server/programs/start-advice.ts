/** Finds out why a program never got as far as its first answer. */
import { closeSync, existsSync, openSync, readSync, statSync } from 'node:fs';
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { cut } from '#shared/learning/lab/phrases.ts';

/** Control characters in a program's output must not reach the terminal. */
export const printable = (text: string): string =>
  cut(text.trimEnd(), 300).replace(/\p{Cc}/gu, '·') || '(an empty line)';

const WITH_INTERPRETER = 'as in "-- python3 acceptor.py"';
const USE_LF = 'Save it with LF line ends, or run dos2unix on it.';

export function spawnErrorWords(command: readonly string[], cwd: string, error: NodeJS.ErrnoException): string {
  return `Cannot run "${printable(command[0] ?? '')}": ${causeOf(command, cwd, error)}`;
}

function causeOf(command: readonly string[], cwd: string, { code, message }: NodeJS.ErrnoException): string {
  const [file = ''] = command;
  if (command.some((word) => word.includes('\0'))) return 'the command contains a NUL character.';
  if (kindOf(cwd) !== 'folder') return `the folder to run it in, ${cwd}, doesn't exist.`;
  const kind = kindOf(path.resolve(cwd, file));
  if (kind === 'folder' && (isPath(file) || code !== 'ENOENT')) return 'it is a folder. Name the program in it.';
  switch (code) {
    case 'ENOENT':
      if (kind !== 'file') {
        return `no such program. Check its name and folder, and don't put the whole command in quotes. A script needs its interpreter, ${WITH_INTERPRETER}.`;
      }
      if (!isPath(file)) return `it is not on the PATH. Write ./${file}, or put its interpreter in front.`;
      return fileFault(command, cwd) ?? 'the file exists, but what loads it is missing. Build it on this machine.';
    case 'EACCES':
      return `it is not executable. Put its interpreter in front, ${WITH_INTERPRETER}, or run chmod +x on it.`;
    case 'ENOTDIR':
      return 'a part of its path is a file, not a folder. Check the path.';
    case 'ELOOP':
      return 'its path leads round a loop of symbolic links.';
    case 'E2BIG':
    case 'ENAMETOOLONG':
      return 'the command is too long for this system.';
    case 'EINVAL':
    case 'ENOEXEC':
    case 'EFTYPE':
    case 'UNKNOWN':
      return `this system can't start that kind of file (${code}). Build it on this machine, or put its interpreter in front, ${WITH_INTERPRETER}.`;
    default:
      return message;
  }
}

/** What is wrong with the file that the command runs, if anything. The system's own messages hide these causes. */
export function fileFault([file = '', script = '']: readonly string[], cwd: string): string | null {
  if (process.platform === 'win32') return null;
  if (/^(ba|da|z)?sh$/.test(path.basename(file))) {
    const hasCrlf = readFileStart(path.resolve(cwd, script))?.includes('\r\n') === true;
    return hasCrlf ? `${script} has Windows line ends (CRLF), which a shell can't read. ${USE_LF}` : null;
  }
  const head = isPath(file) ? readFileStart(path.resolve(cwd, file))?.toString() : undefined;
  if (head === undefined) return null;
  if (head.startsWith('\uFEFF#!')) {
    return `${file} has a byte-order mark before its #! line. Save it as UTF-8 without BOM.`;
  }
  if (head.startsWith('MZ')) return `${file} is a Windows program. Build it on this machine.`;
  if (!head.startsWith('#!')) {
    return head.includes('\0')
      ? null
      : `${file} has no #! line, so it was run as a shell script. Put its interpreter in front, ${WITH_INTERPRETER}.`;
  }
  const [line = ''] = head.split('\n', 1);
  if (line.endsWith('\r')) return `${file} has Windows line ends (CRLF), which break its #! line. ${USE_LF}`;
  const [first = '', second = ''] = line.slice(2).trim().split(/\s+/);
  const interpreter = path.basename(first) === 'env' && /^[\w.][\w.+-]*$/.test(second) ? second : first;
  const folders = interpreter === first ? [''] : (process.env['PATH'] ?? '').split(path.delimiter);
  if (folders.some((folder) => existsSync(path.resolve(cwd, folder, interpreter)))) return null;
  return `${file} names the interpreter "${printable(interpreter)}" in its #! line, and that is not installed. Correct the line, or put an interpreter in front, ${WITH_INTERPRETER}.`;
}

const isPath = (file: string): boolean => path.basename(file) !== file;

function kindOf(file: string): 'file' | 'folder' | null {
  try {
    const stats = statSync(file);
    return stats.isDirectory() ? 'folder' : stats.isFile() ? 'file' : null;
  } catch {
    return null;
  }
}

/** The first bytes of a file. Null if it is no file, or can't be read. */
export function readFileStart(file: string): Buffer | null {
  if (kindOf(file) !== 'file') return null;
  try {
    const descriptor = openSync(file, 'r');
    const buffer = Buffer.alloc(1024);
    const length = readSync(descriptor, buffer);
    closeSync(descriptor);
    return buffer.subarray(0, length);
  } catch {
    return null;
  }
}

/** Tools that write to stdout before the program that they start. A script may hide the tool, but not its banner. */
const TOOLS: readonly { name: string; command: RegExp; banner: RegExp; quiet: string }[] = [
  { name: 'Gradle', command: /^gradlew?$/, banner: /^> Task :|Gradle/m, quiet: 'gradle --quiet --console=plain run' },
  { name: 'pnpm', command: /^pnpm$/, banner: /^> \S+@\S* \S+ \S/m, quiet: 'pnpm --silent start' },
  { name: 'npm', command: /^npm$/, banner: /^> .+\r?\n> /m, quiet: 'npm --silent start' },
  { name: 'Yarn', command: /^yarn$/, banner: /^yarn \w+ v\d/m, quiet: 'yarn --silent start' },
  { name: 'Maven', command: /^mvnw?$/, banner: /^\[INFO\] Scanning/m, quiet: 'mvn --quiet --batch-mode exec:java' },
  { name: 'sbt', command: /^sbt$/, banner: /^\[info\] welcome to sbt/m, quiet: 'sbt --error run' },
  { name: 'Cargo', command: /^cargo$/, banner: /^ +(Compiling|Finished) /m, quiet: 'cargo run --quiet' },
  {
    name: 'dotnet',
    command: /^dotnet$/,
    banner: /^Building\.\.\.|^Using launch settings|: warning CS\d/m,
    quiet: 'dotnet run --no-build --verbosity quiet',
  },
  { name: 'make', command: /^g?make$/, banner: /^g?make(\[\d+\])?: /m, quiet: 'make --silent run' },
];

/** Advice for a program whose output begins with `text` instead of an answer, or null if no tool is to blame. */
export function bannerAdvice([file = '']: readonly string[], text: string): string | null {
  const plain = stripVTControlCharacters(text);
  const typed = TOOLS.find(({ command }) => command.test(path.parse(file).name.toLowerCase()));
  const seen = [...(typed ? [typed] : []), ...TOOLS].find(({ banner }) => banner.test(plain));
  const tool = seen ?? (/^\s*\{/.test(text) ? undefined : typed);
  if (tool === undefined) return null;
  const cause = seen
    ? `${tool.name} wrote this to stdout, which is for answers only.`
    : `Stdout is for answers only. If your program wrote this, send it to stderr. Otherwise it comes from ${tool.name}.`;
  return `${cause} Silence ${tool.name}, as in "-- ${tool.quiet}", or build first and run the program directly.`;
}
