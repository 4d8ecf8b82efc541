/** Checks a program: plays it through every game, shrinks those that it fails, and scores it. */
import { isProtocolEvent } from '../play/record.ts';
import type { RuleId } from '../rules.ts';
import { plainGames, randomGame, scenes, type Game, type Role } from './games.ts';
import { stallOf } from './stall.ts';
import { Trial, type Remark, type Subject } from './trial.ts';

export const AREAS = ['basic', 'rivals', 'network', 'crashes', 'progress'] as const;
export type Area = (typeof AREAS)[number];
export type Scores = Readonly<Record<Area, 0 | 1>>;

export const NO_SCORES: Scores = { basic: 0, rivals: 0, network: 0, crashes: 0, progress: 0 };

export interface CheckOptions {
  readonly role: Role;
  readonly seed: string;
  readonly randomGames: number;
  readonly subject: Subject;
  /** Called after each game, but not for those that are played while shrinking. `earned` can no longer be lost. */
  readonly onGame?: (played: number, total: number, earned: Scores) => void;
  /** Called when a failure has been shrunk. If it throws, that failure doesn't count. */
  readonly onFailure?: () => Promise<void>;
}

export interface Checked {
  readonly games: number;
  /** The first shrunk game in each area that the program has failed. */
  readonly failures: ReadonlyMap<Area, Trial>;
  /** The one to explain. Null if the program has passed. */
  readonly failed: Trial | null;
  readonly scores: Scores;
  /** The harmless findings in the games that it passed. */
  readonly remarks: ReadonlySet<Remark>;
  /** What stopped the check after a failure had been found. The program may no longer be running. */
  readonly interruption?: Error;
}

export async function check({ role, seed, randomGames, subject, onGame, onFailure }: CheckOptions): Promise<Checked> {
  const plain = plainGames(role);
  const scripted = [...plain, ...scenes(role)];
  const total = scripted.length + randomGames;
  const remarks = new Set<Remark>();
  const failures = new Map<Area, Trial>();
  /** One bug breaks its rule in many games, so each rule is charged once. */
  const charged = new Set<RuleId>();
  let hasStalled = false;
  let forgivesStorage = false;
  let games = 0;

  const earned = (): Scores => ({ ...NO_SCORES, basic: games >= plain.length && !failures.has('basic') ? 1 : 0 });
  const result = (scores: Scores): Checked => {
    // A broken rule tells the student more than a lack of progress.
    const trials = [...failures.values()];
    const failed = trials.find(({ stalledAt }) => stalledAt === null) ?? trials[0] ?? null;
    return { games, failures, failed, scores, remarks };
  };

  async function play(game: Game): Promise<void> {
    const trial: Trial = await Trial.play(
      { ...game.setup, forgivesStorage },
      subject,
      hasStalled ? withoutSettling(game) : game.steps,
    );
    if (!trial.hasFailed) return trial.remarks.forEach((remark) => remarks.add(remark));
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
    hasStalled ||= isStall;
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
    if (failures.size === 0 || !(error instanceof Error)) throw error;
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

const withoutSettling = ({ steps }: Game): Game['steps'] =>
  function* (trial) {
    for (const step of steps(trial)) if (step.do !== 'settle') yield step;
  };

/** The root violations. A program can break a rule without any root (SPEC.md names the loophole), and then that counts. */
export function brokenRules(trial: Trial): readonly RuleId[] {
  const { violations, stalledAt } = trial;
  const cause = stalledAt === null ? undefined : stallOf(trial).rule;
  if (cause !== undefined) return [cause];
  const roots = violations.filter(({ root }) => root);
  return [...new Set((roots.length > 0 ? roots : violations).map(({ rule }) => rule))];
}

/** Drops ever shorter runs of steps, for as long as the game still fails and breaks no other rule. */
async function shrink(failed: Trial, subject: Subject): Promise<Trial> {
  let best = failed;
  const failsAlike = (trial: Trial): boolean =>
    trial.hasFailed &&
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
