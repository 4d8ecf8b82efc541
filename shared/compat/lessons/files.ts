/** Reads lesson files of both versions. */
import * as today from '../../protocols/paxos/lessons/files/check.ts';
import { scriptLessonFaults } from './faults.ts';
import { SCRIPT_FORMAT } from './format.ts';
import { isVersion1, LESSON_V1_SCHEMA } from './schema.ts';

const VERSION_1: today.OlderFormat = {
  name: SCRIPT_FORMAT,
  is: isVersion1,
  schema: LESSON_V1_SCHEMA,
  plotFaults: scriptLessonFaults,
};

export const parseLesson = (text: string): today.CheckedLesson => today.parseLesson(text, VERSION_1);
export const checkLesson = (value: unknown): today.CheckedLesson => today.checkLesson(value, VERSION_1);

export const lessonFiles = { lessonIn: (value: unknown) => today.lessonIn(value, VERSION_1) };
