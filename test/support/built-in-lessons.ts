import { chapterOfLesson } from '../../shared/course/course.ts';
import { loadAllLessons } from '../../shared/lessons/built-in.ts';
import { PAXOS_LESSONS } from '../../shared/paxos/lessons/lessons.ts';

/** The lessons of every protocol. */
export const ALL_LESSONS = await loadAllLessons();

/** Paxos's lessons, and those of them that are in the course. */
export const LESSONS = PAXOS_LESSONS;
export const LADDER = LESSONS.filter(({ id }) => chapterOfLesson(id) !== null);
