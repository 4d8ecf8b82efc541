/** Takes a student's program through a whole check, or through one saved game. */
import { Breakdown, type TestedProgram } from '#shared/learning/lab/breakdown.ts';
import { checkProgram, type CheckReport } from '#shared/learning/lab/check.ts';
import { noScores, type SavedGame, type AreaScores, type Trial } from '#shared/learning/lab/role.ts';
import { ProgramProcesses, type RunOptions } from './processes.ts';
import { ProgramError } from './program.ts';

/** How long to search for a game in which a violation does harm. */
const PLAY_ON_MS = 2000;
/** How long to spend on the extra inputs that examine the program for a replay. */
const EXAMINE_MS = 8000;

const UNREPEATED =
  "A new process plays that game without this, so the check stopped. Look for state that init doesn't clear, an exit after the previous game, or anything that depends on time or chance.";

interface Findings {
  /** What to say about the breakdown, if the game ends in one. */
  readonly error?: string;
  /** A game in which the violation does harm. */
  readonly longer: Trial | null;
}

export class ProgramRun {
  games = 0;
  scores: AreaScores;
  cutShort: CheckReport['cutShort'] = new Set();
  readonly #options: RunOptions;
  readonly #processes: ProgramProcesses;
  #log: string | null = null;
  /** The stderr of each input in the last game that was played alone. */
  #debug: string[] = [];

  constructor(options: RunOptions) {
    this.#options = options;
    this.#processes = new ProgramProcesses(options);
    this.scores = noScores(options.role);
  }

  /** The end of the program's stderr under a heading, or nothing. After a failure, it is that of the shrunk game. */
  get log(): string {
    return this.#log ?? this.#processes.logs.show();
  }

  check(seed: string, stage?: string): Promise<CheckReport & Findings & { readonly isLeftover: boolean }> {
    const { role, timeLimit } = this.#options;
    const processes = this.#processes;
    processes.onFirstHang = (notice) =>
      console.error(`${this.#isLive ? '\r' : ''}${notice} Looking for a short game, and scoring the rest…`);
    const onFailure = (): Promise<void> => processes.confirmLockstep();
    const onGame = (played: number, total: number, earned: AreaScores): void => {
      this.scores = earned;
      this.#showProgress(played, total);
    };
    return this.#supervise(async () => {
      const checked = await checkProgram({
        role,
        seed,
        stage,
        subject: processes,
        watched: processes.watched,
        onGame,
        onFailure,
      });
      const { failed, interruption } = checked;
      timeLimit.lift();
      if (interruption === undefined && !failed?.breakdown) await processes.confirmLockstep();
      else processes.stop();
      this.scores = checked.scores;
      this.cutShort = checked.cutShort;
      if (failed === null) return { ...checked, longer: null, isLeftover: false };
      if (failed.breakdown !== null) {
        // Replay the shrunk game in a new process, so that the log and the input's line number refer to that game.
        const { breakdown } = await this.#play(failed, processes.watched);
        const error = this.#report(breakdown ?? failed.breakdown);
        if (breakdown) await this.#examine(failed);
        return { ...checked, error, longer: null, isLeftover: !breakdown };
      }
      if (this.log !== '') {
        await this.#play(failed);
        await processes.confirmLockstep();
      }
      const longer = await this.#playOn(failed);
      const isLeftover = await this.#passesAfresh(failed);
      if (!isLeftover) await this.#examine(failed);
      return { ...checked, longer, isLeftover };
    });
  }

  replay(saved: SavedGame): Promise<Findings & { readonly trial: Trial }> {
    return this.#supervise(async () => {
      const trial = await this.#play(saved);
      this.#options.timeLimit.lift();
      if (trial.breakdown !== null) {
        const error = this.#report(trial.breakdown);
        await this.#examine(trial);
        return { trial, error, longer: null };
      }
      await this.#processes.confirmLockstep();
      this.games = 1;
      const longer = trial.hasFailed ? await this.#playOn(trial) : null;
      await this.#examine(trial);
      return { trial, longer };
    });
  }

  /** No process outlives the task. */
  async #supervise<Result>(task: () => Promise<Result>): Promise<Result> {
    try {
      return await task();
    } catch (error) {
      if (!(error instanceof Breakdown)) throw error;
      const isUnrepeated = this.games > 0 && !this.#options.timeLimit.isReached;
      throw new ProgramError(this.#report(error) + (isUnrepeated ? `\n${UNREPEATED}` : ''));
    } finally {
      this.#processes.stop();
      if (this.#isLive) process.stderr.write('\r\x1b[K');
    }
  }

  #play({ setup, steps }: SavedGame, subject: TestedProgram = this.#processes): Promise<Trial> {
    this.#processes.logs.clear();
    this.#debug = [];
    const { role } = this.#options;
    return role.play(setup, role.examine ? this.#processes.recording(subject, this.#debug) : subject, () => steps);
  }

  /** Sends the program extra inputs for a replay. Call it last. They belong to no game, so no fault that they cause is reported. */
  async #examine(trial: Trial): Promise<void> {
    const processes = this.#processes;
    this.#log = this.log;
    processes.isMuted = true;
    processes.onFirstHang = undefined;
    const deadline = performance.now() + EXAMINE_MS;
    const subject: TestedProgram = {
      restart: (node) => processes.restart(node),
      ask: (input, node) =>
        performance.now() < deadline
          ? processes.ask(input, node)
          : Promise.reject(new Breakdown('Out of time.', input)),
    };
    await this.#options.role.examine?.(trial, subject, this.#debug).catch((error: unknown) => {
      if (!(error instanceof Breakdown)) throw error;
    });
  }

  #report(breakdown: Breakdown): string {
    const { error, log } = this.#processes.reportOf(breakdown);
    this.#log = log;
    return error;
  }

  /** Plays on from a failed game, looking for one in which the violation does harm. It keeps the failed game's log. */
  async #playOn(failed: Trial): Promise<Trial | null> {
    this.#log = this.#processes.logs.show();
    const deadline = performance.now() + PLAY_ON_MS;
    return (await this.#options.role.playOn?.(failed, this.#processes, () => performance.now() > deadline)) ?? null;
  }

  /** True if new processes play this failed game correctly, so the cause lies in an earlier game. */
  #passesAfresh(failed: Trial): Promise<boolean> {
    this.#processes.stop();
    return this.#play(failed).then(
      ({ hasFailed }) => !hasFailed,
      () => false,
    );
  }

  get #isLive(): boolean {
    return process.stderr.isTTY && !this.#options.isVerbose;
  }

  #showProgress(played: number, total: number): void {
    this.games = played;
    const text = `Played ${played} of ${total} games`;
    if (this.#isLive && played % 10 === 0) process.stderr.write(`\r${text}`);
    if (!this.#isLive && played % 250 === 0) console.error(text);
  }
}
