/** Whether a played game has reached the goal of its lesson. */
import type { Goal } from '../../../shared/lessons/lesson.ts';
import { lessonWith } from '../../../shared/lessons/built-in.ts';
import { goalIn, type GoalState } from '../../paxos/class/room-goal.ts';
import type { Fetched } from './games-cache.svelte.ts';
import type { SessionsModel } from './sessions-model.ts';

/** A lesson's goals. For an instructor's own lesson, they are known only while some room is still set to it. */
export function goalsOf(lesson: string | null, rooms: SessionsModel['rooms']): readonly Goal[] {
  if (lesson === null) return [];
  const own = [...rooms.values()].find(({ view }) => view?.lesson?.id === lesson)?.view?.lesson?.own;
  return own?.goals ?? lessonWith(lesson)?.goals ?? [];
}

export function goalOfGame(goals: readonly Goal[], { judged: { verdict }, facts, lasted }: Fetched): GoalState | null {
  return goalIn(goals, {
    chosen: [...new Set(verdict.chosen.map(({ value }) => value))],
    chosenAt: facts.chosenAt,
    broken: verdict.violations.flatMap(({ rule, world }) => (world === true ? [] : [rule])),
    victory: verdict.battle.outcome === 'victory',
    over: true,
    now: lasted,
  });
}
