/** Names an assignment. */
import type { Task } from '../../shared/class/model/homework.ts';
import type { OpenHomework } from '../../shared/wire/class-view.ts';
import { m } from '../i18n/generated/messages.js';
import { localized } from './lesson-texts.ts';

export function taskWords(task: Task): string {
  return task.kind === 'questions'
    ? m.homework_questions({ count: task.count })
    : m.homework_puzzles({ count: task.puzzles.length });
}

/** What is assigned, regardless of the instructor's title. */
export function homeworkWords(homework: OpenHomework): string {
  return 'task' in homework ? taskWords(homework.task) : localized(homework.lesson.title);
}

export function homeworkTitle(homework: OpenHomework): string {
  return homework.title ?? homeworkWords(homework);
}
