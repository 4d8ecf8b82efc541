/** Checks a program: plays it through every game, shrinks those that it fails, and scores it. */
import { isProtocolEvent } from '../play/record.ts';
import type { RuleId } from '../rules.ts';
import { Breakdown, Hazards, type Subject } from './breakdown.ts';
import { plainGames, randomGame, scenes, type Game, type Role } from './games.ts';
import { stallOf } from './stall.ts';
import { Trial, type Remark, type Step } from './trial.ts';

export const AREAS = ['basic', 'rivals', 'network', 'crashes', 'progress'] as const;
export type Area = (typeof AREAS)[number];
export type Scores = Readonly<Record<Area, 0 | 1>>;

export const NO_SCORES: Scores = { basic: 0, rivals: 0, network: 0, crashes: 0, progress: 0 };

export interface CheckOptions {
  readonly role: Role;
  readonly seed: string;
  readonly randomGames: number;
  readonly subject: Subject;
  /** The same program, watched for surplus lines after every answer. That is slow, so it only shrinks breakdowns. */
  readonly watched?: Subject;
  /** Called after each game, but not for those that are played while shrinking. `earned` can no longer be lost. */
  readonly onGame?: (played: number, total: number, earned: Scores) => void;
  /** Called when a failure has been shrunk. If it throws, that failure doesn't count. */
  readonly onFailure?: () => Promise<void>;
}

export interface Checked {
  readonly games: number;
  /** The first shrunk game in each area that the program has failed. */
  readonly failures: ReadonlyMap<Area, Trial>;
  /** The one to explain, which is a breakdown only if that was the first failure. Null if the program has passed. */
  readonly failed: Trial | null;
  readonly scores: Scores;
  /** The harmless findings in the games that it passed. */
  readonly remarks: ReadonlySet<Remark>;
  /** What stopped the check after a failure had been found. The program may no longer be running. */
  readonly interruption?: Error;
}

export async function check(options: CheckOptions): Promise<Checked> {
  const { role, seed, randomGames, subject, watched = subject, onGame, onFailure } = options;
  const plain = plainGames(role);
  const scripted = [...plain, ...scenes(role)];
  const total = scripted.length + randomGames;
  const remarks = new Set<Remark>();
  const failures = new Map<Area, Trial>();
  /** One bug breaks its rule in many games, so each rule is charged once. */
  const charged = new Set<RuleId>();
  /** Likewise, the signatures of the breakdowns that have been charged. */
  const known = new Set<string>();
  const hazards = new Hazards();
  /** What later games leave out, because the program has lost that score and would get no further. */
  const omitted = new Set<Step['do']>();
  let firstBreakdown: Breakdown | undefined;
  let brokenFirst: Trial | undefined;
  let forgivesStorage = false;
  let games = 0;

  const earned = (): Scores => ({ ...NO_SCORES, basic: games >= plain.length && !failures.has('basic') ? 1 : 0 });
  const result = (scores: Scores): Checked => {
    // A broken rule tells the student more than a lack of progress.
    const trials = [...failures.values()].filter(({ breakdown }) => breakdown === null);
    const failed = brokenFirst ?? trials.find(({ stalledAt }) => stalledAt === null) ?? trials[0] ?? null;
    return { games, failures, failed, scores, remarks };
  };

  async function play(game: Game): Promise<void> {
    const trial = await Trial.play(
      { ...game.setup, forgivesStorage },
      hazards.sparing(subject),
      without(omitted, game),
    );
    if (!trial.hasFailed) return trial.remarks.forEach((remark) => remarks.add(remark));
    if (trial.breakdown !== null) return chargeBreakdown(game, trial, trial.breakdown);
    try {
      await chargeMistake(game, trial);
    } catch (error) {
      // A surplus line has put the answers out of step, which only looked like a mistake.
      if (!(error instanceof Breakdown)) throw error;
      await chargeBreakdown(game, trial, error);
    }
  }

  async function chargeBreakdown(game: Game, { setup, steps, exchanges }: Trial, breakdown: Breakdown): Promise<void> {
    if (known.has(breakdown.signature)) return;
    firstBreakdown ??= breakdown;
    if (games === 0 && exchanges.length === 0) throw breakdown;
    const again = await Trial.play(setup, watched, () => steps);
    // If this game isn't the cause, no area can be blamed, and none can be trusted.
    if (again.breakdown === null) throw breakdown;
    const isNew = !known.has(again.breakdown.signature);
    known.add(breakdown.signature).add(again.breakdown.signature);
    if (!isNew) return;
    const shrunk = await shrink(again, watched);
    await onFailure?.();
    // A program that can no longer start, as with a stale lock file, would be spared all the remaining games.
    const cannotStart = shrunk.exchanges.length === 0 && !(await startsAsAtFirst());
    const area = plain.includes(game) ? 'basic' : cannotStart ? 'crashes' : areaOf(shrunk);
    if (failures.size === 0) brokenFirst = shrunk;
    if (!failures.has(area)) failures.set(area, shrunk);
    if (area === 'crashes') omitted.add('crash');
    if (cannotStart) throw breakdown;
  }

  async function startsAsAtFirst(): Promise<boolean> {
    const [first] = plain;
    return first !== undefined && !(await Trial.play(first.setup, watched, () => [])).hasFailed;
  }

  async function chargeMistake(game: Game, trial: Trial): Promise<void> {
    const isStall = trial.violations.length === 0;
    if (!isStall && brokenRules(trial).every((rule) => charged.has(rule))) return;
    const shrunk = await shrink(trial, subject);
    await onFailure?.();
    if (!forgivesStorage && repliedWithoutStoring(shrunk)) {
      // That breaks a rule in every game, but matters only in a crash. The other areas are judged on its replies.
      failures.set('crashes', shrunk);
      forgivesStorage = true;
      return play(game);
    }
    if (isStall) omitted.add('settle');
    const isNew = isStall || brokenRules(shrunk).some((rule) => !charged.has(rule));
    for (const rule of isStall ? [] : brokenRules(trial)) charged.add(rule);
    const area = plain.includes(game) ? 'basic' : areaOf(shrunk);
    if (isNew && (!failures.has(area) || failures.get(area)?.stalledAt !== null)) failures.set(area, shrunk);
  }

  try {
    // What fails in basic play fails in every game, so the others would show nothing new.
    while (games < total && !failures.has('basic')) {
      await play(scripted[games] ?? randomGame(role, `${seed} ${games + 1}`));
      games += 1;
      onGame?.(games, total, earned());
    }
  } catch (error) {
    // If time runs out while a breakdown is being shrunk, the breakdown says more.
    if (failures.size === 0 || !(error instanceof Error)) throw firstBreakdown ?? error;
    return { ...result(earned()), interruption: error };
  }
  if (failures.has('basic')) return result(NO_SCORES);
  return result(AREAS.reduce((scores, area) => ({ ...scores, [area]: failures.has(area) ? 0 : 1 }), NO_SCORES));
}

function repliedWithoutStoring(trial: Trial): boolean {
  const isUnstored = trial.exchanges.at(-1)?.output.notebook === null;
  return isUnstored && brokenRules(trial).some((rule) => rule === 'G2' || rule === 'G8');
}

/** The hardest fault that a shrunk game needs. Without rivals, it can only have needed letters to be lost or late. */
function areaOf(trial: Trial): Area {
  const { steps, stalledAt, setup } = trial;
  if (steps.some((step) => step.do === 'crash')) return 'crashes';
  if (stalledAt !== null) return 'progress';
  const events = trial.record('').events.filter(isProtocolEvent);
  const delivered = events.flatMap((event) => (event.type === 'delivered' ? [event.letter] : []));
  const own = trial.messages.filter(({ to }) => to === setup.seat).map(({ letter }) => letter.id);
  if (own.some((id) => delivered.indexOf(id) !== delivered.lastIndexOf(id))) return 'network';
  const proposers = new Set(events.flatMap((event) => (event.type === 'sent' ? [event.letter.from] : [])));
  return proposers.size > 1 ? 'rivals' : 'network';
}

const without = (omitted: ReadonlySet<Step['do']>, { steps }: Game): Game['steps'] =>
  function* (trial) {
    for (const step of steps(trial)) if (!omitted.has(step.do)) yield step;
  };

/** The root violations. A program can break a rule without any root (SPEC.md names the loophole), and then that counts. */
export function brokenRules(trial: Trial): readonly RuleId[] {
  const { violations, stalledAt } = trial;
  const cause = stalledAt === null ? undefined : stallOf(trial).rule;
  if (cause !== undefined) return [cause];
  const roots = violations.filter(({ root }) => root);
  return [...new Set((roots.length > 0 ? roots : violations).map(({ rule }) => rule))];
}

/** Drops ever shorter runs of steps, for as long as the game still fails in the same way and breaks no other rule. */
async function shrink(failed: Trial, subject: Subject): Promise<Trial> {
  let best = failed;
  const failsAlike = (trial: Trial): boolean =>
    trial.hasFailed &&
    trial.breakdown?.signature === best.breakdown?.signature &&
    (trial.stalledAt === null) === (best.stalledAt === null) &&
    brokenRules(trial).every((rule) => brokenRules(best).includes(rule));
  for (let size = Math.ceil(best.steps.length / 2); size > 0;) {
    const before = best;
    for (let start = 0; start < best.steps.length;) {
      const steps = best.steps.filter((_, i) => i < start || i >= start + size);
      const trial = await Trial.play(best.setup, subject, () => steps);
      if (failsAlike(trial)) best = trial;
      else start += size;
    }
    if (size > 1 || best === before) size = Math.floor(size / 2);
  }
  return best;
}
