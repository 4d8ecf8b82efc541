import type { LessonRole } from '#shared/learning/lessons/goals.ts';
import type { Goal } from '#shared/learning/lessons/lesson.ts';
import { m } from '#messages';
import { messageFor, ruleWords } from './by-id.ts';
import type { Cast } from './protocol-words.ts';

export function roleWords(role: LessonRole, cast: Cast): string {
  return role === 'red' ? m.lesson_role_red() : cast.label(role);
}

/** The parameters of a goal's messages. A delay with a budget has messages of its own. */
export function goalTextParams(goal: Goal) {
  if (goal.kind === 'break') return { ...goal, name: ruleWords(goal.rule) };
  if (goal.kind !== 'delay') return goal;
  const kind = goal.budget === undefined ? 'delay' : 'budget';
  return { ...goal, kind, seconds: Math.round(goal.for / 1000) } as const;
}

export function lessonGoalWords(goal: Goal): string {
  const facts = goalTextParams(goal);
  return messageFor(`lesson_goal_${facts.kind}`, facts);
}

/** A goal's text before the game ends. It hides the time to be chosen, which the players must find out. */
export function openGoalWords(goal: Goal): string {
  return goal.kind === 'chosen' ? m.lesson_goal_consensus() : lessonGoalWords(goal);
}
