import { inCourseOrder } from '#shared/learning/course/course.ts';
import type { Lesson, Text } from '#shared/learning/lessons/lesson.ts';
import type { RoomLesson } from '#shared/engine/game/setting-table.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import type { ClassPageProtocols } from '../../base/class-protocols.ts';
import { localized } from '#client/ui/words/lesson-texts.ts';

export interface LessonOption {
  /** The form value, such as `ladder/crossing`. */
  readonly value: string;
  readonly from: 'ladder' | 'class';
  readonly id: string;
  readonly title: string;
  /** Null for the class's own, which must be fetched. */
  readonly lesson: Lesson | null;
}

const builtInLessons = (protocols: ClassPageProtocols) => protocols.flatMap(({ lessons }) => lessons?.builtIn ?? []);

export function builtInLesson(protocols: ClassPageProtocols, id: string | null): Lesson | undefined {
  return builtInLessons(protocols).find((lesson) => lesson.id === id);
}

/** The lessons of these protocols. The class's own are among them if one of the protocols has custom lessons. */
export function choicesOf(protocols: ClassPageProtocols, ofClass: DashboardView['lessons']): readonly LessonOption[] {
  const own = protocols.some(({ lessonFiles }) => lessonFiles !== undefined) ? ofClass : [];
  return [
    ...inCourseOrder(builtInLessons(protocols)).map((lesson) => choice('ladder', lesson, lesson)),
    ...own.map((one) => choice('class', one, null)),
  ];
}

function choice(
  from: LessonOption['from'],
  { id, title }: Pick<Lesson, 'id' | 'title'>,
  lesson: Lesson | null,
): LessonOption {
  return { value: `${from}/${id}`, from, id, title: localized(title), lesson };
}

/** The title of a played game's lesson. Falls back to the id if the class has dropped the lesson. */
export function lessonTitleById(protocols: ClassPageProtocols, id: string, ofClass: DashboardView['lessons']): string {
  const title = ofClass.find((one) => one.id === id)?.title ?? builtInLesson(protocols, id)?.title;
  return title === undefined ? id : localized(title);
}

/** The title of the lesson in a room's settings. A lesson that is not built in carries its own texts. */
export function roomLessonTitle(protocols: ClassPageProtocols, note: RoomLesson): string {
  const title = (note['title'] as Text | undefined) ?? builtInLesson(protocols, note.id)?.title;
  return title === undefined ? note.id : localized(title);
}
