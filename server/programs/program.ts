/** A student's program as a child process. It is asked one line at a time, and never outlives this process. */
import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { cut, readOutput, type Init, type Input, type Output } from '../../shared/paxos/programs/lines.ts';

export interface Patience {
  /** Milliseconds for the first answer, which includes starting the program. */
  readonly first: number;
  readonly later: number;
  /** How long to wait for late output, or for the exit status, before a fault is reported. */
  readonly grace: number;
}

const PATIENCE: Patience = { first: 10_000, later: 2000, grace: 300 };
const LONGEST_LINE = 1 << 20;
const IS_WINDOWS = process.platform === 'win32';

export interface ProgramOptions {
  readonly cwd: string;
  /** Gets the program's stderr as it arrives. */
  readonly log: (text: string) => void;
  /** Gets each input line and each answer, with an arrow in front. */
  readonly trace?: (line: string) => void;
  readonly patience?: Patience;
}

/** The program can't be run, or has broken the line protocol. The message is ready to print, and the exit code is 2. */
export class ProgramError extends Error {}

export class Program {
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #kill: () => void;
  readonly #patience: Patience;
  readonly #trace: ProgramOptions['trace'];
  /** Output that hasn't been taken as an answer. */
  #unread = '';
  /** Why no more output will come. */
  #end: string | null = null;
  #wake: () => void = () => undefined;
  #init: Init | null = null;
  #lines = 0;
  #input = '';
  #answer: string | null = null;

  constructor([file = '', ...args]: readonly string[], { cwd, log, trace, patience = PATIENCE }: ProgramOptions) {
    this.#patience = patience;
    this.#trace = trace;
    const child = spawn(file, args, { cwd, detached: !IS_WINDOWS });
    this.#child = child;
    this.#kill = guard(child);
    // A write fails if the program has exited, which is reported below.
    child.stdin.on('error', () => undefined);
    child.stderr.setEncoding('utf8').on('data', log);
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      this.#unread += text;
      if (this.#unread.length > LONGEST_LINE) child.stdout.pause();
      this.#wake();
    });
    const end = (reason: string): void => {
      this.#end ??= reason;
      this.#wake();
    };
    child.on('error', (error) => end(cannotRun(file, error)));
    // Its own children could hold the pipes open, and `close` waits for those.
    child.on('exit', this.#kill);
    child.on('close', (code, signal) => end(exited(code, signal)));
  }

  /** Call this once at a time, beginning with `init`. After a `ProgramError`, the program can only be stopped. */
  async ask(input: Input): Promise<Output> {
    if (this.#unread !== '') throw this.#surplus();
    const init = input.type === 'init' ? input : this.#init;
    if (init === null) throw new TypeError("a program's first input is init");
    this.#init = init;
    this.#lines += 1;
    this.#input = JSON.stringify(input);
    this.#answer = null;
    this.#trace?.(`← ${this.#input}`);
    this.#child.stdin.write(`${this.#input}\n`);
    this.#answer = await this.#nextLine();
    this.#trace?.(`→ ${this.#answer}`);
    const output = readOutput(this.#answer, init, input);
    if (typeof output !== 'string') return output;
    throw this.error(`${output}${this.#lines > 1 && (await this.#hasSurplus()) ? `\n${LATE}` : ''}`);
  }

  /**
   * Throws if the program has written more lines than it was asked for. Its answers may then have been matched with the
   * wrong inputs, so call this before judging it.
   */
  async confirmLockstep(): Promise<void> {
    if (await this.#hasSurplus()) throw this.#surplus();
  }

  /** Throws if the program couldn't start or has exited. Use it while there is nothing to ask. */
  confirmRunning(): void {
    if (this.#end === null) return;
    if (this.#child.pid === undefined) throw new ProgramError(this.#end);
    const expected = 'Expected it to keep reading until stdin closes.';
    const after = this.#lines === 0 ? '' : `\n  Last input line (${this.#lines}): ${this.#input}`;
    throw new ProgramError(`${this.#end}${after}\n${expected}`);
  }

  /** An error about the last input line. */
  error(problem: string, heading = "The program's answer is not valid."): ProgramError {
    const answer = this.#answer === null ? [] : [`  Its answer: ${printable(this.#answer)}`];
    return new ProgramError([heading, `  Input line ${this.#lines}: ${this.#input}`, ...answer, problem].join('\n'));
  }

  stop(): void {
    this.#kill();
    for (const pipe of [this.#child.stdin, this.#child.stdout, this.#child.stderr]) pipe.destroy();
  }

  async #hasSurplus(): Promise<boolean> {
    await this.#until(() => this.#unread !== '', this.#patience.grace);
    return this.#unread !== '';
  }

  #surplus(): ProgramError {
    const [extra = ''] = this.#unread.split('\n', 1);
    return this.error(`  Then it wrote: ${printable(extra)}\n${ONE_LINE}`, 'The program wrote too many lines.');
  }

  async #nextLine(): Promise<string> {
    const limit = this.#lines === 1 ? this.#patience.first : this.#patience.later;
    await this.#until(() => this.#unread.includes('\n') || this.#unread.length > LONGEST_LINE, limit);
    const end = this.#unread.indexOf('\n');
    if (end === -1 || end > LONGEST_LINE) throw await this.#noLine(limit);
    const line = this.#unread.slice(0, end);
    this.#unread = this.#unread.slice(end + 1);
    return line;
  }

  async #noLine(limit: number): Promise<ProgramError> {
    const expected = 'Expected one line of JSON for every input line, even if it is only {}.';
    const partial = this.#unread;
    this.#answer = partial === '' ? null : partial;
    if (partial.length > LONGEST_LINE) {
      return this.error('Expected a newline within 1 MB. Look for a loop that keeps writing.', 'The line never ends.');
    }
    if (this.#child.pid === undefined) return new ProgramError(this.#end ?? 'Cannot run the program.');
    if (this.#end !== null) return this.error(`${expected} It must keep reading until stdin closes.`, this.#end);
    const heading = `The program did not answer within ${limit / 1000} s.`;
    if (partial !== '') return this.error('Expected a newline after the answer.', heading);
    // A program that has buffered its answer writes it out when it exits.
    this.#child.stdin.end();
    return this.error(`${expected} ${(await this.#hasSurplus()) ? FLUSH : HANG}`, heading);
  }

  /** Resolves when the condition holds, the program has ended, or the time is up. */
  async #until(holds: () => boolean, milliseconds: number): Promise<void> {
    if (holds() || this.#end !== null) return;
    const isLate = await new Promise<boolean>((resolve) => {
      const timer = setTimeout(resolve, milliseconds, true);
      this.#wake = () => {
        if (!holds() && this.#end === null) return;
        clearTimeout(timer);
        resolve(false);
      };
    });
    // If this process was the slow one, the output is already waiting in the pipe.
    if (isLate) await sleep(20);
  }
}

const ONE_LINE = 'Expected exactly one line on stdout for every input line. Write debug output to stderr.';
const LATE = 'It wrote more lines after this one. Every input line gets exactly one.';
const FLUSH =
  'It wrote only when its input was closed. Flush stdout after every line (in Python, print(…, flush=True)), and read one line at a time.';
const HANG = 'Look for an endless loop, a case that prints nothing, or a missing flush of stdout.';

/** Control characters in a program's output must not reach the terminal. */
const printable = (text: string): string => cut(text.trimEnd(), 300).replace(/\p{Cc}/gu, '·') || '(an empty line)';

function cannotRun(file: string, { code, message }: NodeJS.ErrnoException): string {
  const advice: Readonly<Record<string, string>> = {
    ENOENT: `no such program. Check its name and folder, and don't put the whole command in quotes. A script needs its interpreter, as in "-- python3 acceptor.py".`,
    EACCES:
      'it is not executable. Put its interpreter in front, as in "-- python3 acceptor.py", or run chmod +x on it.',
  };
  return `Cannot run "${file}": ${advice[code ?? ''] ?? message}`;
}

const exited = (code: number | null, signal: string | null): string =>
  `The program ${signal === null ? `exited with code ${code}` : `was ended by ${signal}`} before it answered.`;

/**
 * Returns a function that kills the child and all that it has started. A watchdog does the same if this process dies
 * first, even by SIGKILL, because its pipe closes. Windows ends a process's children by itself.
 */
function guard(child: ChildProcessWithoutNullStreams): () => void {
  const { pid } = child;
  if (pid === undefined || IS_WINDOWS) return () => void child.kill();
  const watchdog = spawn('/bin/sh', ['-c', `read _; kill -KILL -${pid}`], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  }).on('error', () => undefined);
  const kill = (): void => {
    if (!process.listeners('exit').includes(kill)) return;
    process.off('exit', kill);
    watchdog.kill('SIGKILL');
    try {
      process.kill(-pid, 'SIGKILL');
    } catch {
      // The whole group has already exited.
    }
  };
  process.on('exit', kill);
  return kill;
}
