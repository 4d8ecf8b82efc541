/** Converts a lesson to the settings of a room that plays it. */
import type { RoomSettings } from '../paxos/room/settings.ts';
import { forPlayers } from './for-players.ts';
import type { Lesson, SceneLesson, ScriptLesson } from './lesson.ts';

/** Every field that is not listed here is a setting. So a new setting cannot get lost. */
const NO_SETTINGS = [
  'format',
  'id',
  'title',
  'idea',
  'minutes',
  'before',
  'after',
  'headline',
  'seats',
  'night',
  'routine',
  'saboteur',
  'questions',
  'decisions',
  'goals',
  'cards',
  'expect',
] as const satisfies readonly (keyof SceneLesson | keyof ScriptLesson)[];
const NAMES: ReadonlySet<string> = new Set(NO_SETTINGS);

/** `own`: the lesson does not come with the game, so the room gets its texts, too. */
export function settingsOf(lesson: Lesson, own: boolean): RoomSettings {
  const settings = Object.entries(lesson).filter(([name]) => !NAMES.has(name));
  const saboteur = 'scene' in lesson ? lesson.saboteur : undefined;
  return {
    ...(Object.fromEntries(settings) as unknown as Omit<Lesson, (typeof NO_SETTINGS)[number]>),
    ...(lesson.night === null ? {} : { night: lesson.night }),
    ...(saboteur === undefined ? {} : { stage: { [saboteur.seat]: { breaks: saboteur.rule } } }),
    lesson: own ? { ...forPlayers(lesson) } : { id: lesson.id },
  };
}
