/** The lessons that an instructor can choose from. */
import { builtInLessons, customLessonIn } from '../../../shared/lessons/built-in.ts';
import type { Lesson } from '../../../shared/lessons/lesson.ts';
import type { DeskView } from '../../../shared/wire/class-view.ts';
import { jsonIn, type OwnLesson } from '../../lessons/own-lessons.svelte.ts';
import { localized } from '../../words/lesson-texts.ts';
import { protocolIdOf, type Named } from '../../../shared/game/protocol-id.ts';
import { LOCATED } from '../../../shared/protocols.ts';

export type Source = 'ladder' | 'class' | 'browser';

export interface Choice {
  /** The form value, such as `ladder/crossing`. A lesson stored in this browser uses its draft's key. */
  readonly value: string;
  readonly from: Source;
  readonly id: string;
  readonly title: string;
  /** Null if the lesson must be fetched from the class. */
  readonly lesson: Lesson | null;
}

/** All lessons except this browser's invalid drafts. With `of`, only that protocol's. */
export function choicesOf(ofClass: DeskView['lessons'], drafts: readonly OwnLesson[], of?: Named): readonly Choice[] {
  const all = [
    ...builtInLessons(LOCATED).map((lesson) => choice('ladder', lesson.id, lesson)),
    ...ofClass.map(({ id, title }): Choice => {
      return { value: `class/${id}`, from: 'class', id, title: localized(title), lesson: null };
    }),
    ...drafts.flatMap(({ key, text }) => {
      const lesson = customLessonIn(LOCATED, jsonIn(text));
      return lesson === null ? [] : [choice('browser', key, lesson)];
    }),
  ];
  return all.filter(({ lesson }) => of === undefined || protocolIdOf(lesson ?? {}) === protocolIdOf(of));
}

function choice(from: Source, key: string, lesson: Lesson): Choice {
  return { value: `${from}/${key}`, from, id: lesson.id, title: localized(lesson.title), lesson };
}
