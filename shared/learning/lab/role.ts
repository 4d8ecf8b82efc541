/** What a protocol provides so that students' programs can be checked, replayed and graded. */
import type { Breakdown, Input, Observer, TestedProgram } from './breakdown.ts';

/** Steps must fit any program, and still make sense when earlier ones are dropped. */
interface Step {
  readonly do: string;
}

/** One game, as far as it has been played. The same setup and steps play it again. */
export interface Trial {
  readonly setup: unknown;
  /** The steps that had an effect. */
  readonly steps: readonly Step[];
  /** One for each input that got a valid answer. */
  readonly exchanges: readonly unknown[];
  readonly breakdown: Breakdown | null;
  readonly hasFailed: boolean;
  /** The ids of harmless findings. */
  readonly remarks: ReadonlySet<string>;
}

type StepOf<T extends Trial> = T['steps'][number];

export type SavedGame<T extends Trial = Trial> = Pick<T, 'setup' | 'steps'>;

export interface TestGame<T extends Trial = Trial> {
  readonly setup: T['setup'];
  /** May read the game so far to choose the next step. */
  steps(this: void, trial: T): Iterable<StepOf<T>>;
  /** The area whose point a failure loses, however the game is shrunk. */
  readonly area?: string;
  /** For a game without an `area`: the areas that it is meant to test. A check of one stage picks its games by this. */
  readonly tests?: readonly string[];
  /**
   * Any failure in this game ends the check, even one that was already penalised, because later games would show nothing
   * new. Only the areas whose games are all over by then keep their point. No step of an essential game is left out.
   */
  readonly isEssential?: boolean;
}

/** One program that students write, such as Paxos's acceptor. `I` is an input line, and `O` a valid answer. */
export interface Role<T extends Trial = Trial, I extends Input = Input, O extends object = object> {
  /** Names the role on the command line, the program's file and its columns. */
  readonly name: string;
  /** The program's name in messages, if it differs from `name`. */
  readonly title?: string;
  /** The title of each area by its id, in order. Each is worth a point. A program that can't start again loses `crashes`. */
  readonly areas: Readonly<Record<string, string> & { crashes: string }>;

  /** Parses the answer to `input`, from the process that was started with `init`. A string says what was expected instead. */
  readOutput(line: string, init: I, input: I): O | string;
  /** If a game has several processes: what to call the one that got this `init`, such as "server B". */
  nodeName?(init: I): string;
  observer(): Observer<I>;

  /** The games that are the same for every seed, in the order of play. */
  scriptedGames(): readonly TestGame<T>[];
  readonly randomGames: number;
  /** Each gets a seed of its own. `index` counts the random games from 0. */
  randomGame(seed: string, index: number): TestGame<T>;
  /** Plays until the steps run out or the program fails. A `Breakdown` ends up in the trial. */
  play(setup: T['setup'], subject: TestedProgram<I, O>, steps: (trial: T) => Iterable<StepOf<T>>): Promise<T>;

  /** The ids that --json reports. Shrinking never adds one. */
  brokenRules(trial: T): readonly string[];
  /** Whether the game failed for lack of progress. Any other failure is explained first. */
  isStall(trial: T): boolean;
  /** Keys that identify the bug, since one bug fails many games. A failure is free if it has keys, all already penalised. */
  chargeKeys(trial: T): readonly string[];
  /** The hardest area that a shrunk game needs. */
  areaOf(shrunk: T): string;
  /** The kinds of step that later games leave out after this failure, because the program would get no further. */
  leftOutAfter(shrunk: T, area: string): readonly StepOf<T>['do'][];
  /** For a mistake that appears in every game but matters in one area. It loses that area's point, and later games ignore it. */
  readonly pardon?: {
    readonly area: string;
    /** If true, any other broken rule is explained first. */
    readonly isMinor?: boolean;
    covers(shrunk: T): boolean;
    overlook(setup: T['setup']): T['setup'];
  };

  /** Searches for a longer game in which the mistake does harm. */
  playOn?(failed: T, subject: TestedProgram<I, O>, isLate: () => boolean): Promise<T | null>;
  /**
   * Queries the program after a finished game, for details that the replay shows. `debug` has the program's stderr for
   * each input. If the program breaks down during these queries, the game keeps what has been added.
   */
  examine?(trial: T, subject: TestedProgram<I, O>, debug: readonly string[]): Promise<void>;
  /** Explains a failure. The first line is the `reason` in a table of grades. `longer` is what `playOn` has found. */
  explainFailure(failed: T, longer: T | null): string;
  /** Describes the game that leads to a breakdown. It is printed after the breakdown's own message. */
  explainBreakdown(failed: T): string;
  explainRemark(id: string): string;

  /** The .jsonl file that --open shows and --replay reads. After a replay, the game may be one that the program passed. */
  save(trial: T, name: string, longer: T | null): string;
  /** Null unless the text is an undamaged file from this role's `save`. */
  load(text: string): SavedGame<T> | null;
}

/** One assignment, whose roles are graded together. */
export interface Lab {
  readonly name: string;
  readonly roles: readonly [Role, ...Role[]];
  /** The handout's file name in docs/players, without its extensions. */
  readonly handout: string;
}

export const withTests = <T extends Trial>(
  tests: readonly string[],
  games: readonly TestGame<T>[],
): readonly TestGame<T>[] => games.map((game) => ({ tests, ...game }));

export type AreaScores = Readonly<Record<string, 0 | 1>>;

export const areasOf = ({ areas }: Pick<Role, 'areas'>): readonly string[] => Object.keys(areas);

export const scoresOf = (role: Pick<Role, 'areas'>, isEarned: (area: string) => boolean): AreaScores =>
  Object.fromEntries(areasOf(role).map((area) => [area, isEarned(area) ? 1 : 0]));

export const noScores = (role: Pick<Role, 'areas'>): AreaScores => scoresOf(role, () => false);
