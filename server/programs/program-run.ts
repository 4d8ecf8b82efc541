/** Takes a student's program through `check`, in as many processes as that needs. */
import { Breakdown, ForeignValue, type Subject } from '../../shared/protocols/paxos/programs/breakdown.ts';
import {
  check as checkProgram,
  NO_SCORES,
  type Checked,
  type Scores,
} from '../../shared/protocols/paxos/programs/check.ts';
import type { Role } from '../../shared/protocols/paxos/programs/games.ts';
import type { Input, Output } from '../../shared/protocols/paxos/programs/lines.ts';
import { playOn } from '../../shared/protocols/paxos/programs/play-on.ts';
import { Trial } from '../../shared/protocols/paxos/programs/trial.ts';
import { Program, ProgramError, type Patience } from './program.ts';
import { errorMessageIn, showStderr } from './stderr.ts';
import type { TimeLimit } from './time-limit.ts';

const RANDOM_GAMES = 400;
/** How long to search for a game in which a violation does harm. */
const PLAY_ON_MS = 2000;
/** How many characters of the program's stderr are kept. */
const LOG_LENGTH = 100_000;

const UNREPEATED =
  "A new process plays that game without this, so the check stopped. Look for state that init doesn't clear, an exit after the previous game, or anything that depends on time or chance.";

interface Outcome extends Checked {
  /** What to say about the breakdown, if `failed` ends in one. */
  readonly error?: string;
  /** A game in which the violation does harm. */
  readonly longer: Trial | null;
  readonly isLeftover: boolean;
}

/** One run of the program, with its progress and its log. */
export class Run implements Subject {
  games = 0;
  scores = NO_SCORES;
  readonly #timeLimit: TimeLimit;
  #program: Program;
  readonly #start: () => Program;
  readonly #isVerbose: boolean;
  #stderr = '';
  /** The program's stderr at each breakdown. */
  readonly #logs = new WeakMap<Breakdown, string>();
  #lastInput: Input | null = null;
  #isBroken = false;
  /** A surplus line shows up some inputs later, so from then on each answer of a shrinking game is watched for one. */
  #hasWrittenTooMuch = false;
  readonly #watched: Subject = {
    restart: () => this.restart(),
    ask: async (input) => {
      const output = await this.ask(input);
      if (this.#hasWrittenTooMuch) await this.#confirmLockstep(0);
      return output;
    },
  };

  constructor(command: readonly string[], cwd: string, isVerbose: boolean, patience: Patience, timeLimit: TimeLimit) {
    this.#timeLimit = timeLimit;
    this.#isVerbose = isVerbose;
    const keep = (text: string): void => void (this.#stderr = (this.#stderr + text).slice(-LOG_LENGTH));
    const show = (text: string): void => void process.stderr.write(text);
    this.#start = () =>
      new Program(command, {
        cwd,
        patience,
        ...(isVerbose ? { log: show, trace: (line) => show(`${line}\n`) } : { log: keep }),
      });
    this.#program = this.#start();
  }

  async ask(input: Input): Promise<Output> {
    if (this.#isBroken) await this.#startAfresh();
    this.#lastInput = input;
    const program = this.#program;
    return this.#timeLimit.within(() =>
      program.ask(input).catch((error: unknown) => {
        // A process that was abandoned at the time limit fails after its successor has started.
        if (program !== this.#program) throw error;
        return this.#breakDown(error);
      }),
    );
  }

  async #confirmLockstep(milliseconds?: number): Promise<void> {
    if (!this.#isBroken)
      await this.#program.confirmLockstep(milliseconds).catch((error: unknown) => this.#breakDown(error));
  }

  #breakDown(error: unknown): never {
    const input = this.#lastInput;
    if (!(error instanceof ProgramError) || input === null) throw error;
    const [heading = '', problem = ''] = error.message.split('\n').filter((line) => !line.startsWith(' '));
    const exception = /^The program (exited|was ended)/.test(heading) ? errorMessageIn(this.#stderr) : '';
    const reason = heading.endsWith('not valid.') ? problem : exception || heading;
    this.#isBroken = true;
    this.#hasWrittenTooMuch ||= /wrote (too many|more) lines|Expected one JSON object/.test(error.message);
    const breakdown = new Breakdown(error.message, input, reason);
    this.#logs.set(breakdown, this.#stderr);
    throw breakdown;
  }

  #startAfresh(): Promise<void> {
    this.#stderr = '';
    return this.restart();
  }

  restart(): Promise<void> {
    this.#isBroken = false;
    this.#program.stop();
    this.#program = this.#start();
    return Promise.resolve();
  }

  /** The end of the program's stderr under a heading, or nothing. After a failure, it is that of the shrunk game. */
  get log(): string {
    return showStderr(this.#stderr);
  }

  async check(role: Role, seed: string): Promise<Outcome> {
    const onFailure = (): Promise<void> => this.#confirmLockstep();
    try {
      const onGame = (played: number, total: number, earned: Scores): void => {
        this.scores = earned;
        this.#showProgress(played, total);
      };
      const subjects = { subject: this, watched: this.#watched };
      const checked = await checkProgram({ role, seed, randomGames: RANDOM_GAMES, ...subjects, onGame, onFailure });
      const { failed, interruption } = checked;
      this.#timeLimit.lift();
      await (interruption === undefined && !failed?.breakdown ? this.#confirmLockstep() : this.restart());
      this.scores = checked.scores;
      if (failed?.breakdown) {
        // In a new process, the log and the number of the input line are those of the shrunk game.
        this.#stderr = '';
        const { breakdown } = await Trial.play(failed.setup, this.#watched, () => failed.steps);
        return { ...checked, error: this.#messageOf(breakdown ?? failed.breakdown), longer: null, isLeftover: false };
      }
      if (failed !== null && this.#stderr !== '') {
        this.#stderr = '';
        await Trial.play(failed.setup, this, () => failed.steps);
        await this.#confirmLockstep();
      }
      const stderr = this.#stderr;
      const deadline = performance.now() + PLAY_ON_MS;
      const longer = failed && (await playOn(failed, this, () => performance.now() > deadline));
      const isLeftover = failed !== null && (await this.#passesAfresh(failed));
      this.#program.stop();
      this.#stderr = stderr;
      return { ...checked, longer, isLeftover };
    } catch (error) {
      if (!(error instanceof Breakdown)) throw error;
      this.#stderr = this.#logs.get(error) ?? this.#stderr;
      const isUnrepeated = this.games > 0 && !this.#timeLimit.isReached;
      throw new ProgramError(this.#messageOf(error) + (isUnrepeated ? `\n${UNREPEATED}` : ''));
    } finally {
      this.#program.stop();
      if (this.#isLive) process.stderr.write('\r\x1b[K');
    }
  }

  #messageOf(breakdown: Breakdown): string {
    return (breakdown instanceof ForeignValue ? this.#program.error(breakdown.message) : breakdown).message;
  }

  /** True if a new process plays this failed game correctly, so the cause lies in an earlier game. */
  async #passesAfresh({ setup, steps }: Trial): Promise<boolean> {
    await this.restart();
    return Trial.play(setup, this, () => steps).then(
      ({ hasFailed }) => !hasFailed,
      () => false,
    );
  }

  get #isLive(): boolean {
    return process.stderr.isTTY && !this.#isVerbose;
  }

  #showProgress(played: number, total: number): void {
    this.games = played;
    const text = `Played ${played} of ${total} games`;
    if (this.#isLive && played % 10 === 0) process.stderr.write(`\r${text}`);
    if (!this.#isLive && played % 250 === 0) console.error(text);
  }
}
