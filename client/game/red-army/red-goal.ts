import type { LessonForPlayers } from '#shared/learning/lessons/for-players.ts';
import type { Goal } from '#shared/learning/lessons/lesson.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import { lessonRoleIn } from '../model/room-view.ts';

/** The goal that a lesson sets this member as the red army. Null if its goals are meant for the blue armies. */
export function redGoalOf(lesson: LessonForPlayers | null, view: RoomView): Goal | null {
  if (lesson === null || lessonRoleIn(view) !== 'red') return null;
  const { goals } = lesson;
  const delay = goals.find(({ kind }) => kind === 'delay');
  return delay ?? (goals.every(({ kind }) => kind === 'undecided') ? (goals[0] ?? null) : null);
}
