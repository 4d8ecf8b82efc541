/** The built-in lessons. */
import { ITEMS } from '../course/course.ts';
import type { LessonId } from '../course/lesson-outlines.ts';
import type { Lesson } from './lesson.ts';
import { crossing } from '../paxos/lessons/ladder/crossing.ts';
import { duel } from '../paxos/lessons/ladder/duel.ts';
import { fiveArmies } from '../paxos/lessons/ladder/five-armies.ts';
import { ghostLetter } from '../paxos/lessons/ladder/ghost-letter.ts';
import { lostNotebook } from '../paxos/lessons/ladder/lost-notebook.ts';
import { noGeneralKnows } from '../paxos/lessons/ladder/no-general-knows.ts';
import { oneAfterAnother } from '../paxos/lessons/ladder/one-after-another.ts';
import { oneGeneral } from '../paxos/lessons/ladder/one-general.ts';
import { oneOfficer } from '../paxos/lessons/ladder/one-officer.ts';
import { overtaken } from '../paxos/lessons/ladder/overtaken.ts';
import { redArmy } from '../paxos/lessons/ladder/red-army.ts';
import { retry } from '../paxos/lessons/ladder/retry.ts';
import { sleepingOfficer } from '../paxos/lessons/ladder/sleeping-officer.ts';
import { stubbornOfficer } from '../paxos/lessons/ladder/stubborn-officer.ts';
import { twoArmies } from '../paxos/lessons/ladder/two-armies.ts';
import { vanished } from '../paxos/lessons/ladder/vanished.ts';
import { allAtOnce } from '../paxos/lessons/rooms/all-at-once.ts';
import { saboteur } from '../paxos/lessons/rooms/saboteur.ts';

const BY_ID: Readonly<Record<LessonId, Lesson>> = {
  crossing,
  duel,
  'five-armies': fiveArmies,
  'ghost-letter': ghostLetter,
  'lost-notebook': lostNotebook,
  'no-general-knows': noGeneralKnows,
  'one-after-another': oneAfterAnother,
  'one-general': oneGeneral,
  'one-officer': oneOfficer,
  overtaken,
  'red-army': redArmy,
  retry,
  'sleeping-officer': sleepingOfficer,
  'stubborn-officer': stubbornOfficer,
  'two-armies': twoArmies,
  vanished,
};

/** The lessons of the course, in its order. */
export const LADDER: readonly Lesson[] = ITEMS.flatMap((item) => (item.kind === 'lesson' ? [BY_ID[item.id]] : []));

/** All built-in lessons. The last ones are for rooms full of people, and repeat ideas from the course. */
export const LESSONS: readonly Lesson[] = [...LADDER, allAtOnce, saboteur];

export function lessonWith(id: string): Lesson | null {
  return LESSONS.find((lesson) => lesson.id === id) ?? null;
}
