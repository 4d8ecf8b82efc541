/** A student's program as a child process. It is asked one line at a time, and never outlives this process. */
import { setTimeout as sleep } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import type { Input } from '#shared/learning/lab/breakdown.ts';
import { writeInput } from '#shared/learning/lab/lines.ts';
import type { Role, Trial } from '#shared/learning/lab/role.ts';
import { HangTracker } from './hangs.ts';
import { launchProcess, type LaunchedProcess } from './launch.ts';
import { bannerAdvice, spawnErrorWords, fileFault, printable } from './start-advice.ts';
import { signalBehind, wrapperWords } from './wrapper.ts';

export interface AnswerTimeouts {
  /** Milliseconds for the first answer, which includes starting the program. */
  readonly first: number;
  readonly later: number;
  /** How long to wait for late output, or for the exit status, before a fault is reported. */
  readonly grace: number;
}

export const DEFAULT_TIMEOUTS: AnswerTimeouts = { first: 10_000, later: 2000, grace: 300 };
const LONGEST_LINE = 1 << 20;
/** How long the pipes may stay open after the program has exited. A child that it left behind can hold them for ever. */
const DRAIN_MS = 1000;

export interface ProgramOptions<I extends Input = Input, O extends object = object> {
  readonly readOutput: Role<Trial, I, O>['readOutput'];
  readonly cwd: string;
  readonly log: (text: string) => void;
  /** Gets each input line and each answer, with an arrow in front. */
  readonly trace?: (line: string) => void;
  readonly patience?: AnswerTimeouts;
  /** Shared by all the processes of one check. */
  readonly hangs?: HangTracker;
}

/** The program can't be run, or has broken the line protocol. The message is ready to print, and the exit code is 2. */
export class ProgramError extends Error {}

export class Program<I extends Input = Input, O extends object = object> {
  readonly #readOutput: ProgramOptions<I, O>['readOutput'];
  readonly #command: readonly string[];
  readonly #cwd: string;
  /** Null if the command could not be run. */
  #process: LaunchedProcess | null = null;
  readonly #patience: AnswerTimeouts;
  readonly #hangs: HangTracker;
  readonly #trace: ProgramOptions['trace'];
  /** Output that hasn't been taken as an answer. */
  #unread = '';
  /** Why no more output will come. */
  #end: string | null = null;
  #wake: () => void = () => undefined;
  #init: I | null = null;
  #lines = 0;
  #hasAnswered = false;
  #input = '';
  #answer: string | null = null;

  /** If the command can't be run, `ask` and `confirmRunning` say so. */
  constructor(
    command: readonly string[],
    { readOutput, cwd, log, trace, patience = DEFAULT_TIMEOUTS, hangs = new HangTracker() }: ProgramOptions<I, O>,
  ) {
    this.#readOutput = readOutput;
    this.#command = command;
    this.#cwd = cwd;
    this.#patience = patience;
    this.#hangs = hangs;
    this.#trace = trace;
    try {
      this.#process = launchProcess([...wrapperWords(), ...command], cwd);
      this.#listen(this.#process, log);
    } catch (error) {
      this.#failToRun(error as Error);
    }
  }

  #listen({ child }: LaunchedProcess, log: ProgramOptions['log']): void {
    child.on('error', (error) => this.#failToRun(error));
    child.on('exit', (code, signal) => setTimeout(() => this.#endWith(exited(code, signal)), DRAIN_MS).unref());
    child.on('close', (code, signal) => this.#endWith(exited(code, signal)));
    // A write fails if the program has exited, which is reported above.
    child.stdin.on('error', () => undefined);
    child.stderr.setEncoding('utf8').on('data', log);
    // This decoder drops the byte-order mark that .NET writes on opening stdout, which would count as unasked output.
    const decoder = new TextDecoder();
    child.stdout.on('data', (bytes: Buffer) => {
      this.#unread += decoder.decode(bytes, { stream: true });
      if (this.#unread.length > LONGEST_LINE) child.stdout.pause();
      this.#wake();
    });
  }

  #failToRun(error: Error): void {
    this.#process = null;
    this.#endWith(spawnErrorWords(this.#command, this.#cwd, error));
  }

  #endWith(reason: string): void {
    this.#end ??= reason;
    this.#wake();
  }

  /** Calls must not overlap, and the first must be `init`. After a `ProgramError`, the program can only be stopped. */
  async ask(input: I): Promise<O> {
    if (this.#lines > 0 && this.#unread !== '') throw this.#surplus();
    const init = input.type === 'init' ? input : this.#init;
    if (init === null) throw new TypeError("a program's first input is init");
    this.#init = init;
    this.#lines += 1;
    this.#input = writeInput(input);
    this.#answer = null;
    this.#trace?.(`← ${this.#input}`);
    this.#process?.child.stdin.write(`${this.#input}\n`);
    this.#answer = await this.#nextLine(input);
    this.#hasAnswered = true;
    this.#trace?.(`→ ${this.#answer}`);
    const output = this.#readOutput(this.#answer, init, input);
    if (typeof output !== 'string') return output;
    if (this.#lines > 1) throw this.error((await this.#hasSurplus()) ? `${output}\n${LATE}` : output);
    // Some banners begin with an empty line.
    if (this.#answer.trim() === '') await this.#hasSurplus();
    throw this.#banner(`${this.#answer}\n${this.#unread}`) ?? this.error(output);
  }

  /** Throws if the program has written surplus lines, which misalign its answers. Call this before judging it. */
  async confirmLockstep(milliseconds?: number): Promise<void> {
    if (await this.#hasSurplus(milliseconds)) throw this.#surplus();
  }

  /** Throws if the program couldn't start, has exited, or has written a banner. Use it while there is nothing to ask. */
  confirmRunning(): void {
    if (this.#lines === 0 && /\S.*\r?\n/.test(this.#unread)) {
      const banner = this.#banner(this.#unread);
      if (banner !== null) throw banner;
    }
    if (this.#end === null) return;
    if (this.#process === null) throw new ProgramError(this.#end);
    const expected = this.#fileFault() ?? 'Expected it to keep reading until stdin closes.';
    const after = this.#lines === 0 ? '' : `\n  Last input line (${this.#lines}): ${this.#input}`;
    throw new ProgramError(`${this.#end}${after}\n${expected}`);
  }

  /** An error about the last input line. */
  error(problem: string, heading = "The program's answer is not valid."): ProgramError {
    const answer = this.#answer === null ? [] : [`  Its answer: ${printable(this.#answer)}`];
    return new ProgramError([heading, `  Input line ${this.#lines}: ${this.#input}`, ...answer, problem].join('\n'));
  }

  stop(): void {
    if (this.#process === null) return;
    const { child, kill } = this.#process;
    kill();
    for (const pipe of [child.stdin, child.stdout, child.stderr]) pipe.destroy();
  }

  #banner(text: string): ProgramError | null {
    const advice = bannerAdvice(this.#command, text);
    if (advice === null) return null;
    const lines = stripVTControlCharacters(text)
      .trim()
      .split('\n', 3)
      .filter((line) => line.trim() !== '');
    const quoted = lines.map((line) => `  ${printable(line)}`);
    return new ProgramError(['The output begins with something other than an answer.', ...quoted, advice].join('\n'));
  }

  /** A program that has answered was started properly, whatever its file looks like. */
  #fileFault(): string | null {
    return this.#hasAnswered ? null : fileFault(this.#command, this.#cwd);
  }

  async #hasSurplus(milliseconds = this.#patience.grace): Promise<boolean> {
    await this.#until(() => this.#unread !== '', milliseconds);
    return this.#unread !== '';
  }

  #surplus(): ProgramError {
    const [extra = ''] = this.#unread.split('\n', 1);
    return this.error(`  Then it wrote: ${printable(extra)}\n${ONE_LINE}`, 'The program wrote too many lines.');
  }

  async #nextLine({ type }: I): Promise<string> {
    const limit = this.#lines === 1 ? this.#patience.first : this.#patience.later;
    const wait = this.#hasAnswered ? this.#hangs.waitFor(type, limit) : limit;
    const began = performance.now();
    await this.#until(() => this.#unread.includes('\n') || this.#unread.length > LONGEST_LINE, wait);
    const end = this.#unread.indexOf('\n');
    if (end === -1 || end >= LONGEST_LINE) throw await this.#noLine(type, limit);
    if (this.#hasAnswered) this.#hangs.noteAnswer(performance.now() - began);
    const line = this.#unread.slice(0, end);
    this.#unread = this.#unread.slice(end + 1);
    // Even with --quiet, Maven resets the terminal's colours before it starts the program.
    return this.#lines === 1 ? stripVTControlCharacters(line) : line;
  }

  async #noLine(type: string, limit: number): Promise<ProgramError> {
    const partial = this.#unread;
    this.#answer = partial === '' ? null : partial;
    if (partial.length > LONGEST_LINE) {
      return this.error('Expected a newline within 1 MB. Look for a loop that keeps writing.', 'The line never ends.');
    }
    if (this.#process === null) return new ProgramError(this.#end ?? 'Cannot run the program.');
    if (this.#end !== null) {
      return this.error(this.#fileFault() ?? `${EVERY_LINE} It must keep reading until stdin closes.`, this.#end);
    }
    const heading = `The program did not answer within ${limit / 1000} s.`;
    if (!this.#hasAnswered) return this.error(await this.#adviceOnSilence(this.#process), heading);
    const advice = this.#hangs.advice.get(type) ?? (await this.#adviceOnSilence(this.#process));
    this.#hangs.advice.set(type, advice);
    return this.error(advice, heading);
  }

  async #adviceOnSilence({ child }: LaunchedProcess): Promise<string> {
    if (this.#unread !== '') {
      const isAnswer = this.#hasAnswered || this.#unread.trimStart().startsWith('{');
      return isAnswer ? 'Expected a newline after the answer.' : `${STARTING}\n${ONE_LINE}`;
    }
    // Close stdin, so that the program exits and writes any buffered answer. One that was nearly ready answers too.
    child.stdin.end();
    if (await this.#hasSurplus()) return `${EVERY_LINE} ${FLUSH}\n${this.#hasAnswered ? SLOW : SLOW_START}`;
    return this.#hasAnswered
      ? `${EVERY_LINE} ${HANG}\n${SLOW}`
      : `${STARTING}\nIf it has started, check that it answers init with {} and flushes stdout.`;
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
    // If this process was the slow one, the output is already in the pipe, so allow time to read it.
    if (isLate) await sleep(20);
  }
}

const EVERY_LINE = 'Expected one line of JSON for every input line, even if it is only {}.';
const ONE_LINE = 'Expected exactly one line on stdout for every input line. Write debug output to stderr.';
const LATE = 'It wrote more lines after this one. Every input line gets exactly one.';
const FLUSH =
  'It wrote only when its input was closed. Flush stdout after every line (in Python, print(…, flush=True)), and read one line at a time.';
const HANG = 'Look for an endless loop, a case that prints nothing, or a missing flush of stdout.';
const SLOW = 'If it is only slow, allow more time with --per-line SECONDS.';
const SLOW_START = 'If it is only slow to start, allow more time with --startup SECONDS.';
const STARTING =
  'It may still be compiling or starting. Allow more time with --startup SECONDS, or build it first and run the result, which is faster because a check starts it several times.';

function exited(code: number | null, signal: string | null): string {
  const cause = signal ?? signalBehind(code);
  return `The program ${cause === undefined ? `exited with code ${code}` : `was ended by ${cause}`} before it answered.`;
}
