/** Titles of lessons on the dashboard, in the reader's language. */
import { lessonWith } from '../../../shared/lessons/built-in.ts';
import type { Text } from '../../../shared/lessons/lesson.ts';
import type { LessonNote } from '../../../shared/room/settings.ts';
import type { DeskView } from '../../../shared/wire/class-view.ts';
import { localized } from '../../words/lesson-texts.ts';
import { LOCATED } from '../../../shared/protocols.ts';

/** The title of a played game's lesson. Falls back to the id if the class has dropped the lesson. */
export function titleWith(id: string, ofClass: DeskView['lessons']): string {
  const title = ofClass.find((one) => one.id === id)?.title ?? lessonWith(LOCATED, id)?.title;
  return title === undefined ? id : localized(title);
}

/** The title of the lesson in a room's settings. A lesson that is not built in carries its own texts. */
export function titleIn(note: LessonNote): string {
  const title = (note['title'] as Text | undefined) ?? lessonWith(LOCATED, note.id)?.title;
  return title === undefined ? note.id : localized(title);
}
