import { chapterOfLesson } from '#shared/learning/course/course.ts';
import { builtInLessons } from '#shared/learning/lessons/built-in.ts';
import { PAXOS_LESSONS } from '#shared/protocols/paxos/lessons/lessons.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';

/** The lessons of every protocol. */
export const ALL_LESSONS = builtInLessons(PROTOCOLS);

/** Paxos's lessons, and those of them that are in the course. */
export const LESSONS = PAXOS_LESSONS;
export const LADDER = LESSONS.filter(({ id }) => chapterOfLesson(id) !== null);
