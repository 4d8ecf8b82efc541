/** Checks a program: plays it through every game, shrinks those that it fails, and scores it. */
import { Breakdown, BreakdownPredictor, type TestedProgram } from './breakdown.ts';
import { areasOf, scoresOf, type TestGame, type Role, type AreaScores, type Trial } from './role.ts';

export interface CheckOptions {
  readonly role: Role;
  readonly seed: string;
  /** Checks only this area. A failure in another doesn't count, unless it is in an essential game. */
  readonly stage?: string | undefined;
  /** Overrides the role's number of random games. */
  readonly randomGames?: number;
  readonly subject: TestedProgram;
  /** The same program, checked for surplus output after every answer. It is slow, so only shrinking uses it. */
  readonly watched?: TestedProgram;
  /** Called after each game, except while shrinking. `earned` has the scores that would stand if the check were interrupted. */
  readonly onGame?: (played: number, total: number, earned: AreaScores) => void;
  /** Called when a failure has been shrunk. If it throws, that failure doesn't count. */
  readonly onFailure?: () => Promise<void>;
}

export interface CheckReport {
  readonly games: number;
  /** The first shrunk game in each area that the program has failed. */
  readonly failures: ReadonlyMap<string, Trial>;
  /** The failure to explain, which is a breakdown only if that was the first failure. Null if the program has passed. */
  readonly failed: Trial | null;
  readonly scores: AreaScores;
  /** The areas with a game that failed or had steps left out. If one keeps its point, it is still not fully tested. */
  readonly cutShort: ReadonlySet<string>;
  /** The harmless findings in the games that it passed. */
  readonly remarks: ReadonlySet<string>;
  /** What stopped the check after a failure had been found. The program may no longer be running. */
  readonly interruption?: Error;
}

export async function checkProgram(options: CheckOptions): Promise<CheckReport> {
  const { role, stage, subject, watched = subject, onGame, onFailure } = options;
  const schedule = scheduleOf(options);
  const total = schedule.length;
  const remarks = new Set<string>();
  const failures = new Map<string, Trial>();
  /** The `chargeKeys` that have been penalised. One bug fails many games, so each key counts only once. */
  const charged = new Set<string>();
  /** The signatures of the breakdowns that have been penalised, which also count only once. */
  const known = new Set<string>();
  const hazards = new BreakdownPredictor();
  /** The kinds of step that later games omit, because the program has already lost that point and would get no further. */
  const omitted = new Set<string>();
  const cutShort = new Set<string>();
  let firstBreakdown: Breakdown | undefined;
  let brokenFirst: Trial | undefined;
  let pardon: Role['pardon'];
  /** The game with the mistake that `pardon` covers, if that is minor. It is added to the failures at the end. */
  let minor: Trial | undefined;
  let games = 0;

  const isJudged = (area: string, game?: TestGame): boolean => (stage ?? area) === area || game?.isEssential === true;
  const lastGameIn = new Map(schedule.map(({ area }, i) => [area, i]));
  const earned = (): AreaScores =>
    scoresOf(role, (area) => games > (lastGameIn.get(area) ?? total) && !failures.has(area));
  const result = (scores: AreaScores): CheckReport => {
    // A broken rule tells the student more than a lack of progress.
    const trials = [...failures.values()].filter(({ breakdown }) => breakdown === null);
    const failed = brokenFirst ?? trials.find((trial) => !role.isStall(trial)) ?? trials[0] ?? null;
    return { games, failures, failed, scores, cutShort, remarks };
  };

  /** False if the program has failed the game. */
  async function play(game: TestGame): Promise<boolean> {
    const trial = await role.play(
      pardon?.overlook(game.setup) ?? game.setup,
      hazards.sparing(subject, role.observer(), game.isEssential),
      function* (soFar) {
        for (const step of game.steps(soFar)) {
          if (game.isEssential || !omitted.has(step.do)) yield step;
          else for (const area of testedBy(game)) cutShort.add(area);
        }
      },
    );
    const before = pardon;
    if (!trial.hasFailed) trial.remarks.forEach((remark) => remarks.add(remark));
    else if (trial.breakdown !== null) await chargeBreakdown(game, trial, trial.breakdown);
    else {
      await chargeMistake(game, trial).catch((error: unknown) => {
        // A surplus output line has misaligned the answers, so what looked like a mistake is a breakdown.
        if (!(error instanceof Breakdown)) throw error;
        return chargeBreakdown(game, trial, error);
      });
    }
    if (pardon !== before) return play(game);
    if (trial.hasFailed) for (const area of [...testedBy(game), game.area ?? role.areaOf(trial)]) cutShort.add(area);
    return !trial.hasFailed;
  }

  async function chargeBreakdown(
    game: TestGame,
    { setup, steps, exchanges }: Trial,
    breakdown: Breakdown,
  ): Promise<void> {
    if (known.has(breakdown.signature) && !game.isEssential) return;
    firstBreakdown ??= breakdown;
    if (games === 0 && exchanges.length === 0) throw breakdown;
    const again = await role.play(setup, watched, () => steps);
    // If replaying this game doesn't reproduce the breakdown, no area can be blamed, and no score can be trusted.
    if (again.breakdown === null) throw breakdown;
    const isNew = !known.has(again.breakdown.signature);
    known.add(breakdown.signature).add(again.breakdown.signature);
    if (!isNew && !game.isEssential) return;
    const shrunk = await shrinkFailure(role, again, watched);
    await onFailure?.();
    // Detect a program that can't start any more, as with a stale lock file, because it would skip all the remaining games.
    const cannotStart = shrunk.exchanges.length === 0 && !(await startsAsAtFirst());
    const area = game.area ?? (cannotStart ? 'crashes' : role.areaOf(shrunk));
    if (isJudged(area, game) && failures.size === 0) brokenFirst = shrunk;
    if (isJudged(area, game) && !failures.has(area)) failures.set(area, shrunk);
    for (const kind of role.leftOutAfter(shrunk, area)) omitted.add(kind);
    if (cannotStart) throw breakdown;
  }

  async function startsAsAtFirst(): Promise<boolean> {
    const [first] = schedule;
    return first !== undefined && !(await role.play(first.setup, watched, () => [])).hasFailed;
  }

  async function chargeMistake(game: TestGame, trial: Trial): Promise<void> {
    const counts = (failed: Trial): boolean => {
      const keys = role.chargeKeys(failed);
      return game.isEssential === true || keys.length === 0 || keys.some((key) => !charged.has(key));
    };
    if (!counts(trial)) return;
    const shrunk = await shrinkFailure(role, trial, subject);
    await onFailure?.();
    if (pardon === undefined && role.pardon?.covers(shrunk)) {
      pardon = role.pardon;
      if (!isJudged(pardon.area)) return;
      if (pardon.isMinor) minor = shrunk;
      else failures.set(pardon.area, shrunk);
      return;
    }
    const area = game.area ?? role.areaOf(shrunk);
    const earlier = failures.get(area);
    if (isJudged(area, game) && counts(shrunk) && (earlier === undefined || role.isStall(earlier)))
      failures.set(area, shrunk);
    for (const key of [...role.chargeKeys(trial), ...role.chargeKeys(shrunk)]) charged.add(key);
    for (const kind of role.leftOutAfter(shrunk, area)) omitted.add(kind);
  }

  /** Adds the minor mistake to the failures. It replaces a stall in its area, which it explains. */
  function chargeMinor(): void {
    if (pardon === undefined || minor === undefined) return;
    const earlier = failures.get(pardon.area);
    if (earlier !== undefined && !role.isStall(earlier)) return;
    failures.delete(pardon.area);
    failures.set(pardon.area, minor);
  }

  try {
    for (const game of schedule) {
      const hasPassed = await play(game);
      games += 1;
      onGame?.(games, total, earned());
      if (!hasPassed && game.isEssential) return result(earned());
    }
  } catch (error) {
    chargeMinor();
    // If time runs out while a breakdown is being shrunk, report the breakdown, which is more informative.
    if (failures.size === 0 || !(error instanceof Error)) throw firstBreakdown ?? error;
    return { ...result(earned()), interruption: error };
  }
  chargeMinor();
  return result(scoresOf(role, (area) => isJudged(area) && !failures.has(area)));
}

/** The games to play. A single stage also gets the games of earlier areas, so that their bugs aren't blamed on it. */
function scheduleOf({ role, seed, stage, randomGames = role.randomGames }: CheckOptions): readonly TestGame[] {
  const scripted = role.scriptedGames();
  const random = Array.from({ length: randomGames }, (_, i) =>
    role.randomGame(`${seed} ${scripted.length + i + 1}`, i),
  );
  if (stage === undefined) return [...scripted, ...random];
  const areas = areasOf(role);
  const basics = scripted.filter(({ area }) => area !== undefined && areas.indexOf(area) <= areas.indexOf(stage));
  if (basics.some(({ area }) => area === stage)) return basics;
  const own = scripted.filter(({ area, tests }) => area === undefined && (tests?.includes(stage) ?? true));
  return [...basics, ...own, ...random];
}

const testedBy = ({ area, tests = [] }: TestGame): readonly string[] => (area === undefined ? tests : [area]);

/** Drops ever shorter runs of steps, for as long as the game still fails in the same way and breaks no other rule. */
export async function shrinkFailure(role: Role, failed: Trial, subject: TestedProgram): Promise<Trial> {
  let best = failed;
  const failsAlike = (trial: Trial): boolean =>
    trial.hasFailed &&
    trial.breakdown?.signature === best.breakdown?.signature &&
    role.isStall(trial) === role.isStall(best) &&
    role.brokenRules(trial).every((rule) => role.brokenRules(best).includes(rule));
  /** Dropping any step of a long run leaves the same game, apart from ids, so that game is played only once. */
  const tried = new Set<string>();
  for (let size = Math.ceil(best.steps.length / 2); size > 0;) {
    const before = best;
    for (let start = 0; start < best.steps.length;) {
      const steps = best.steps.filter((_, i) => i < start || i >= start + size);
      const key = JSON.stringify(steps.map((step) => ({ ...step, id: undefined })));
      const trial = tried.has(key) ? null : await role.play(best.setup, subject, () => steps);
      tried.add(key);
      if (trial !== null && failsAlike(trial)) best = trial;
      else start += size;
    }
    if (size > 1 || best === before) size = Math.floor(size / 2);
  }
  return best;
}
