/** Decides whether a room has reached its lesson's goals. Goals for a single player are ignored. */
import type { Goal } from '../../../shared/lessons/lesson.ts';
import type { RuleId } from '../../../shared/game/verdict.ts';
import type { GoalState } from '../../class/protocol-parts.ts';

export interface RoomFacts {
  /** In order. */
  readonly chosen: readonly string[];
  /** Game time when the first value was chosen; null if none is chosen. */
  readonly chosenAt: number | null;
  readonly broken: readonly RuleId[];
  /** Null before the battle. */
  readonly victory: boolean | null;
  readonly over: boolean;
  /** The current game time, or the end time once the game is over. */
  readonly now: number;
}

/** Null if the lesson has no goal for the whole room. */
export function goalIn(goals: readonly Goal[], facts: RoomFacts): GoalState | null {
  const states = goals.flatMap((goal) => stateOf(goal, facts) ?? []);
  if (states.length === 0) return null;
  if (states.includes('missed')) return 'missed';
  return states.includes('open') ? 'open' : 'reached';
}

function stateOf(goal: Goal, { chosen, chosenAt, broken, victory, over, now }: RoomFacts): GoalState | null {
  const unless = (reached: boolean): GoalState => (reached ? 'reached' : over ? 'missed' : 'open');
  switch (goal.kind) {
    case 'consensus':
      return chosen.length > 1 ? 'missed' : unless(chosen.length === 1);
    case 'chosen':
      return chosen.some((value) => value !== goal.value) ? 'missed' : unless(chosen.length === 1);
    case 'undecided':
      return chosen.length > 0 ? 'missed' : over ? 'reached' : 'open';
    case 'broken':
      return unless(chosen.length > 1);
    case 'victory':
      return unless(victory === true);
    case 'break':
      return unless(broken.includes(goal.rule));
    case 'delay':
      if (chosenAt !== null) return chosenAt >= goal.for ? 'reached' : 'missed';
      return unless(now >= goal.for);
    case 'unbroken':
      return chosen.length > 1 ? 'missed' : over ? 'reached' : 'open';
    case 'committed':
    case 'blocked':
    case 'clean':
    case 'decide':
    case 'answer':
    case 'know':
      return null;
  }
}
