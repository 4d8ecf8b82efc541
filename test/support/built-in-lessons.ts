import { chapterOfLesson } from '../../shared/course/course.ts';
import { builtInLessons } from '../../shared/lessons/built-in.ts';
import { PAXOS_LESSONS } from '../../shared/paxos/lessons/lessons.ts';
import { PROTOCOLS } from '../../shared/registry.ts';

/** The lessons of every protocol. */
export const ALL_LESSONS = builtInLessons(PROTOCOLS);

/** Paxos's lessons, and those of them that are in the course. */
export const LESSONS = PAXOS_LESSONS;
export const LADDER = LESSONS.filter(({ id }) => chapterOfLesson(id) !== null);
