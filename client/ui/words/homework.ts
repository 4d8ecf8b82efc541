import type { Task } from '#shared/class/homework/homework.ts';
import { CHAPTERS } from '#shared/learning/course/course.ts';
import type { HomeworkSummary } from '#shared/wire/class-view.ts';
import { m } from '#messages';
import { chapterTitle } from './course.ts';
import { localized } from './lesson-texts.ts';
import { sentences } from './text.ts';

export function homeworkTaskWords(task: Task): string {
  if (task.kind === 'puzzles') return m.homework_puzzles({ count: task.puzzles.length });
  if ('inARow' in task) return m.homework_concepts({ count: task.concepts.length });
  if (task.kind !== 'course') return m.homework_questions({ count: task.count });
  const chapters = CHAPTERS.filter(({ items }) => items.some(({ id }) => task.items.includes(id)));
  if (chapters.length > 1) return m.homework_chapters({ count: chapters.length });
  return chapters[0] === undefined ? m.course_item_exam() : chapterTitle(chapters[0]);
}

/** How a task is done and marked, for a student who is about to begin. */
export function taskRulesWords(task: Task): string {
  if ('inARow' in task) return m.homework_mastery_how({ inARow: task.inARow });
  if (task.kind === 'own')
    return task.sealed ? sentences([m.quiz_first_counts(), m.homework_sealed()]) : m.homework_own_how();
  return { questions: m.homework_questions_how, puzzles: m.homework_puzzles_how, course: m.homework_course_how }[
    task.kind
  ]();
}

/** What is assigned, regardless of the instructor's title. */
export function homeworkWords(homework: HomeworkSummary): string {
  return 'task' in homework ? homeworkTaskWords(homework.task) : localized(homework.lesson.title);
}

export function homeworkTitle(homework: HomeworkSummary): string {
  return homework.title ?? homeworkWords(homework);
}
