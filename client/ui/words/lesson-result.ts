/** A player's result in a lesson: the ending's headline, and a sentence for each goal. */
import type { GoalResult } from '#shared/learning/lessons/goals.ts';
import type { Goal, Lesson } from '#shared/learning/lessons/lesson.ts';
import { m } from '#messages';
import { withLang } from './lesson-texts.ts';
import { goalTextParams, lessonGoalWords } from './lessons.ts';
import type { Headline } from './protocol-words.ts';
import { capitalised } from './text.ts';
import { messageFor } from './by-id.ts';

interface Played {
  readonly lesson: Pick<Lesson, 'headline'>;
  readonly goals: readonly GoalResult[];
  readonly acted: boolean;
}

/**
 * Reports the goals, not the battle: some lessons are meant to be lost, and a bot can win one for the player. A protocol
 * may have its own words for a success, and for a failure.
 */
export function goalsHeadline({ lesson, goals, acted }: Played, success: string, failure?: string): Headline {
  const missed = goals.filter(({ reached }) => reached === false).map(({ goal }) => goal.kind);
  if (missed.length > 0)
    return { words: acted ? (failure ?? failureWords(missed) ?? success) : m.headline_idle(), won: false };
  if (goals.some(({ reached }) => reached === null)) return { words: m.lesson_over(), won: null };
  return { ...(lesson.headline === undefined ? { words: success } : withLang(lesson.headline)), won: true };
}

/** Null if only a closing question was missed, which says nothing about the game. */
function failureWords(missed: readonly Goal['kind'][]): string | null {
  if (missed.includes('clean')) return m.headline_unsafe();
  if (missed.some((kind) => kind !== 'decide' && kind !== 'answer')) return m.headline_missed();
  return missed.includes('decide') ? m.headline_decision() : null;
}

/** Names a goal, or says how it was missed. A player who made no move gets only the name. */
export function goalResultWords({ goal, reached }: GoalResult, acted: boolean): string {
  if (reached !== false || !acted) return capitalised(lessonGoalWords(goal));
  const facts = goalTextParams(goal);
  return messageFor(`goal_${facts.kind}_missed`, facts);
}
