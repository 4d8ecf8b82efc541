/** The lessons that an instructor can choose from, and the current choice. */
import { builtInLessons, customLessonIn, lessonWith } from '../../../shared/lessons/built-in.ts';
import type { Lesson } from '../../../shared/lessons/lesson.ts';
import { settingsOf } from '../../../shared/lessons/settings-of.ts';
import { defaultSettings, type LessonNote, type RoomSettings } from '../../../shared/room/settings.ts';
import type { DeskView } from '../../../shared/wire/class-view.ts';
import { jsonIn, type OwnLesson } from '../../lessons/own-lessons.svelte.ts';
import { localized } from '../../words/lesson-texts.ts';
import type { Setting } from '../../../shared/game/header.ts';
import { protocolIdOf, type Named } from '../../../shared/protocols.ts';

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
    ...builtInLessons().map((lesson) => choice('ladder', lesson.id, lesson)),
    ...ofClass.map(({ id, title }): Choice => {
      return { value: `class/${id}`, from: 'class', id, title: localized(title), lesson: null };
    }),
    ...drafts.flatMap(({ key, text }) => {
      const lesson = customLessonIn(jsonIn(text));
      return lesson === null ? [] : [choice('browser', key, lesson)];
    }),
  ];
  return all.filter(({ lesson }) => of === undefined || protocolIdOf(lesson ?? {}) === protocolIdOf(of));
}

function choice(from: Source, key: string, lesson: Lesson): Choice {
  return { value: `${from}/${key}`, from, id: lesson.id, title: localized(lesson.title), lesson };
}

/** The form value for the lesson in a room's settings; empty if there is no lesson. */
export function valueOf(note: LessonNote | undefined): string {
  if (note === undefined) return '';
  return 'title' in note || lessonWith(note.id) === null ? `class/${note.id}` : `ladder/${note.id}`;
}

/** A null `picked` gives the default settings, without a lesson. */
export function settingsFor(
  picked: { readonly from: Source; readonly lesson: Lesson } | null,
  setting: Setting,
): RoomSettings {
  return picked === null
    ? { ...defaultSettings(setting), armies: setting.armies }
    : settingsOf(picked.lesson, picked.from !== 'ladder');
}
