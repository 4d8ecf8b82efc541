/** The lesson fields that players may read before and during the game. The plot is left out. */
import type { Lesson } from './lesson.ts';

const SHOWN = [
  'id',
  'title',
  'idea',
  'minutes',
  'before',
  'after',
  'headline',
  'protocol',
  'armies',
  'level',
  'questions',
  'decisions',
  'goals',
  'cards',
] satisfies readonly (keyof Lesson)[];

/** The fields that a protocol adds, and that are no secret. */
const SHOWN_SETTINGS = ['acceptRule', 'tent', 'letters', 'routine'] as const;

export type LessonForPlayers = Pick<Lesson, (typeof SHOWN)[number]> &
  Readonly<Partial<Record<(typeof SHOWN_SETTINGS)[number], string>>>;

export function forPlayers(lesson: LessonForPlayers): LessonForPlayers {
  const shown = [...SHOWN, ...SHOWN_SETTINGS].map((field) => [field, lesson[field]] as const);
  return Object.fromEntries(shown.filter(([, value]) => value !== undefined)) as unknown as LessonForPlayers;
}
