/** A lesson's roles and goals, in the reader's language. */
import type { Role } from '../../../shared/learning/lessons/goals.ts';
import type { Goal } from '../../../shared/learning/lessons/lesson.ts';
import { m } from '../../platform/i18n/generated/messages.js';
import { ruleWords } from './by-id.ts';
import type { Cast } from './protocol-words.ts';

export function roleWords(role: Role, cast: Cast): string {
  return role === 'red' ? m.lesson_role_red() : cast.label(role);
}

export function goalWords(goal: Goal): string {
  switch (goal.kind) {
    case 'consensus':
      return m.lesson_goal_consensus();
    case 'committed':
      return m.tpc_goal_committed();
    case 'blocked':
      return m.tpc_goal_blocked();
    case 'unbroken':
      return m.tpc_goal_unbroken();
    case 'undecided':
      return m.lesson_goal_undecided();
    case 'broken':
      return m.lesson_goal_broken();
    case 'victory':
      return m.lesson_goal_victory();
    case 'clean':
      return m.lesson_goal_clean();
    case 'decide':
      return m.lesson_goal_decide();
    case 'answer':
      return m.lesson_goal_answer();
    case 'know':
      return m.lesson_goal_know();
    case 'chosen':
      return m.lesson_goal_chosen({ value: goal.value });
    case 'break':
      return m.lesson_goal_break({ name: ruleWords(goal.rule) });
    case 'delay': {
      const [seconds, budget] = [Math.round(goal.for / 1000), goal.budget];
      return budget === undefined ? m.lesson_goal_delay({ seconds }) : m.lesson_goal_budget({ seconds, budget });
    }
  }
}

/** A goal's text before the game ends. It hides the time to be chosen, which the players must find out. */
export function aimWords(goal: Goal): string {
  return goal.kind === 'chosen' ? m.lesson_goal_consensus() : goalWords(goal);
}
