/** Checks a program: plays it through every game, and shrinks the first one that it fails. */
import type { RuleId } from '../rules.ts';
import { randomGame, scenes, type Game, type Role } from './games.ts';
import { Trial, type Ask } from './trial.ts';

export interface CheckOptions {
  readonly role: Role;
  readonly seed: string;
  readonly randomGames: number;
  readonly ask: Ask;
  /** Called after each game, but not for those that are played while shrinking. */
  readonly onGame?: (played: number, total: number) => void;
}

export interface Checked {
  readonly games: number;
  /** The shrunk game. Null if the program has passed. */
  readonly failed: Trial | null;
  /** The harmless findings in the games that it passed. */
  readonly remarks: ReadonlySet<RuleId>;
}

export async function check({ role, seed, randomGames, ask, onGame }: CheckOptions): Promise<Checked> {
  const scripted = scenes(role);
  const total = scripted.length + randomGames;
  const remarks = new Set<RuleId>();
  // A broken rule tells the student more than a lack of progress, so the search goes on after a stall.
  let stalled: Trial | null = null;
  for (let games = 1; games <= total; games += 1) {
    const game = scripted[games - 1] ?? randomGame(role, `${seed} ${games}`);
    const trial: Trial = await Trial.play(game.setup, ask, stalled === null ? game.steps : withoutSettling(game));
    onGame?.(games, total);
    if (trial.violations.length > 0) return { games, failed: await shrink(trial, ask), remarks };
    if (trial.hasFailed) stalled = trial;
    for (const { rule } of trial.findings) remarks.add(rule);
  }
  return { games: total, failed: stalled && (await shrink(stalled, ask)), remarks };
}

const withoutSettling = ({ steps }: Game): Game['steps'] =>
  function* (trial) {
    for (const step of steps(trial)) if (step.do !== 'settle') yield step;
  };

/** The root violations. A program can break a rule without any root (SPEC.md names the loophole), and then that counts. */
export function brokenRules({ violations }: Trial): readonly RuleId[] {
  const roots = violations.filter(({ root }) => root);
  return [...new Set((roots.length > 0 ? roots : violations).map(({ rule }) => rule))];
}

/** Drops ever shorter runs of steps, for as long as the game still fails and breaks no other rule. */
async function shrink(failed: Trial, ask: Ask): Promise<Trial> {
  let best = failed;
  const failsAlike = (trial: Trial): boolean =>
    trial.hasFailed &&
    (trial.stalledAt === null) === (best.stalledAt === null) &&
    brokenRules(trial).every((rule) => brokenRules(best).includes(rule));
  for (let size = Math.ceil(best.steps.length / 2); size > 0;) {
    const before = best;
    for (let start = 0; start < best.steps.length;) {
      const steps = best.steps.filter((_, i) => i < start || i >= start + size);
      const trial = await Trial.play(best.setup, ask, () => steps);
      if (failsAlike(trial)) best = trial;
      else start += size;
    }
    if (size > 1 || best === before) size = Math.floor(size / 2);
  }
  return best;
}
