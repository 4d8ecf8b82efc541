import type { RoomSettings } from '../../engine/room/settings.ts';
import { forPlayers } from './for-players.ts';
import type { Lesson } from './lesson.ts';
import type { WithLessons } from './part.ts';

/** The lesson fields that aren't room settings. All others are copied, so a new setting can't get lost. */
const NO_SETTINGS: ReadonlySet<string> = new Set([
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
]);

/** `own`: the lesson is a custom one, which clients don't have, so the room's settings include its texts. */
export function lessonRoomSettings({ lessons }: WithLessons, lesson: Lesson, own: boolean): RoomSettings {
  const settings = Object.entries(lesson).filter(([name]) => !NO_SETTINGS.has(name));
  return {
    ...(Object.fromEntries(settings) as unknown as RoomSettings),
    ...(lesson.night === null ? {} : { night: lesson.night }),
    ...lessons?.impliedSettings?.(lesson),
    lesson: own ? { ...forPlayers(lesson) } : { id: lesson.id },
  };
}
