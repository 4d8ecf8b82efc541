/** The processes of a student's program, one for each node of a game. Each starts when it is first asked. */
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import { Breakdown, InvalidAnswer, type Input, type TestedProgram } from '#shared/learning/lab/breakdown.ts';
import type { Role } from '#shared/learning/lab/role.ts';
import { HangTracker } from './hangs.ts';
import { Program, ProgramError, type AnswerTimeouts } from './program.ts';
import { errorMessageIn, StderrTails, stderrExcerpt, verboseWriter } from './stderr.ts';
import type { TimeLimit } from './time-limit.ts';

export interface RunOptions {
  readonly role: Role;
  readonly command: readonly string[];
  readonly cwd: string;
  readonly isVerbose: boolean;
  readonly patience: AnswerTimeouts;
  readonly timeLimit: TimeLimit;
}

interface Running {
  readonly program: Program;
  /** Such as "server B". It is empty if the role has only one process. */
  name: string;
  lastInput: Input;
}

// A recording keeps at most `DEBUG_LENGTH` characters of stderr for each of its first `DEBUG_INPUTS` inputs.
const DEBUG_LENGTH = 4000;
const DEBUG_INPUTS = 600;
/** Stderr is a pipe of its own, so it may arrive just after the answer. */
const DEBUG_WAIT_MS = 3;

export class ProgramProcesses implements TestedProgram {
  readonly logs = new StderrTails();
  /** Called at the first hang with an early notice, because the full report comes only after the remaining games. */
  onFirstHang: ((notice: string) => void) | undefined;
  /** Keeps lines that belong to no game out of --verbose. */
  isMuted = false;
  readonly #options: RunOptions;
  readonly #running = new Map<number, Running>();
  readonly #hangs = new HangTracker();
  readonly #show = verboseWriter();
  /** The stderr of the process that broke down, at that moment. */
  readonly #lastWords = new WeakMap<Breakdown, string>();
  readonly #recorders = new Map<number, (text: string) => void>();
  #lastAsked: Running | null = null;
  #isBroken = false;
  #hasHung = false;
  #hasLogged = false;
  /** Set once a surplus output line is seen. From then on, shrinking checks for one after every answer. */
  #hasWrittenTooMuch = false;
  readonly watched: TestedProgram = {
    restart: (node) => this.restart(node),
    ask: async (input, node) => {
      const output = await this.ask(input, node);
      if (this.#hasWrittenTooMuch) await this.confirmLockstep(0);
      return output;
    },
  };

  constructor(options: RunOptions) {
    this.#options = options;
  }

  ask(input: Input, node = 0): Promise<object> {
    if (this.#isBroken) {
      // After a breakdown, restart all processes. They run the same code, so the others may be out of step too.
      this.stop();
      this.logs.clear();
    }
    return this.#options.timeLimit.within(() => {
      const running = this.#running.get(node) ?? this.#start(node, input);
      if (input.type === 'init') running.name = this.#options.role.nodeName?.(input) ?? '';
      running.lastInput = input;
      this.#lastAsked = running;
      return running.program.ask(input).catch((error: unknown) => {
        // A process that was abandoned at the time limit fails after its successor has started.
        if (running !== this.#running.get(node)) throw error;
        return this.#breakDown(running, error);
      });
    });
  }

  /** Wraps `subject` for one game, so that the stderr of each input is added to `debug`. */
  recording(subject: TestedProgram, debug: string[]): TestedProgram {
    return {
      restart: (node) => subject.restart(node),
      ask: async (input, node = 0) => {
        if (debug.length >= DEBUG_INPUTS) return subject.ask(input, node);
        let text = '';
        this.#recorders.set(node, (more) => (text = (text + more).slice(-DEBUG_LENGTH)));
        try {
          return await subject.ask(input, node);
        } finally {
          if (this.#hasLogged) await sleep(DEBUG_WAIT_MS);
          await nextTurn();
          this.#recorders.delete(node);
          debug.push(stripVTControlCharacters(text).trimEnd());
        }
      },
    };
  }

  restart(node = 0): Promise<void> {
    this.#running.get(node)?.program.stop();
    this.#running.delete(node);
    return Promise.resolve();
  }

  /** Ends all the processes. Another game starts new ones. */
  stop(): void {
    for (const { program } of this.#running.values()) program.stop();
    this.#running.clear();
    this.#isBroken = false;
  }

  /** Throws a `Breakdown` if one of them has written more lines than it was asked for. */
  async confirmLockstep(milliseconds?: number): Promise<void> {
    if (this.#isBroken) return;
    const all = [...this.#running.values()];
    const results = await Promise.allSettled(all.map(({ program }) => program.confirmLockstep(milliseconds)));
    for (const [i, running] of all.entries()) {
      const result = results[i];
      if (result?.status === 'rejected') this.#breakDown(running, result.reason);
    }
  }

  /** What to print about the breakdown that ended the last game, and the stderr that goes with it. */
  reportOf(breakdown: Breakdown): { error: string; log: string } {
    const last = this.#lastAsked;
    const isQuoted = breakdown instanceof InvalidAnswer && last !== null;
    return {
      error: isQuoted ? naming(last, last.program.error(breakdown.message)) : breakdown.message,
      log: this.#lastWords.get(breakdown) ?? this.logs.show(),
    };
  }

  #start(node: number, init: Input): Running {
    const { role, command, cwd, patience, isVerbose } = this.#options;
    const show = (text: string): void => {
      if (!this.isMuted) this.#show(running.name, text);
    };
    const log = (text: string): void => {
      this.#hasLogged = true;
      this.#recorders.get(node)?.(text);
      if (isVerbose) show(text);
      else this.logs.add(running.name, text);
    };
    const program = new Program(command, {
      cwd,
      patience,
      hangs: this.#hangs,
      readOutput: (...line) => role.readOutput(...line),
      log,
      ...(isVerbose && { trace: (line) => show(`${line}\n`) }),
    });
    const running: Running = { program, name: '', lastInput: init };
    this.#running.set(node, running);
    return running;
  }

  #breakDown(running: Running, error: unknown): never {
    if (!(error instanceof ProgramError)) throw error;
    const stderr = this.logs.of(running.name);
    const [heading = '', problem = ''] = error.message.split('\n').filter((line) => !line.startsWith(' '));
    const exception = /^The program (exited|was ended)/.test(heading) ? errorMessageIn(stderr) : '';
    const reason = heading.endsWith('not valid.') ? problem : exception || heading;
    if (this.#hangs.advice.size > 0 && !this.#hasHung) {
      this.#hasHung = true;
      this.onFirstHang?.(`${heading} It hung on "${running.lastInput.type}".`);
    }
    this.#isBroken = true;
    this.#hasWrittenTooMuch ||= /wrote (too many|more) lines|Expected one JSON object/.test(error.message);
    const breakdown = new Breakdown(naming(running, error), running.lastInput, reason);
    this.#lastWords.set(breakdown, stderrExcerpt(stderr, running.name));
    throw breakdown;
  }
}

/** Adds the process's name to the heading of an error about one of its input lines. */
const naming = ({ name }: Running, { message }: ProgramError): string =>
  name === '' ? message : message.replace(/(?=\n {2}Input line )/, ` It was running as ${name}.`);
