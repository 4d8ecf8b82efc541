/** The built-in lessons. The ladder is ordered so that each lesson builds on the earlier ones. */
import type { Lesson } from './lesson.ts';
import { crossing } from './ladder/crossing.ts';
import { duel } from './ladder/duel.ts';
import { fiveArmies } from './ladder/five-armies.ts';
import { ghostLetter } from './ladder/ghost-letter.ts';
import { lostNotebook } from './ladder/lost-notebook.ts';
import { noGeneralKnows } from './ladder/no-general-knows.ts';
import { oneAfterAnother } from './ladder/one-after-another.ts';
import { oneGeneral } from './ladder/one-general.ts';
import { oneOfficer } from './ladder/one-officer.ts';
import { overtaken } from './ladder/overtaken.ts';
import { redArmy } from './ladder/red-army.ts';
import { retry } from './ladder/retry.ts';
import { sleepingOfficer } from './ladder/sleeping-officer.ts';
import { stubbornOfficer } from './ladder/stubborn-officer.ts';
import { twoArmies } from './ladder/two-armies.ts';
import { vanished } from './ladder/vanished.ts';
import { allAtOnce } from './rooms/all-at-once.ts';
import { saboteur } from './rooms/saboteur.ts';

export const LADDER: readonly Lesson[] = [
  twoArmies,
  oneGeneral,
  oneOfficer,
  oneAfterAnother,
  crossing,
  // This lesson shows why the rules exist. It comes early, before the cases that they cover.
  stubbornOfficer,
  noGeneralKnows,
  retry,
  vanished,
  overtaken,
  ghostLetter,
  sleepingOfficer,
  duel,
  lostNotebook,
  fiveArmies,
  redArmy,
];

/** All built-in lessons. The last ones are for rooms full of people, and repeat ideas from the ladder. */
export const LESSONS: readonly Lesson[] = [...LADDER, allAtOnce, saboteur];

export function lessonWith(id: string): Lesson | null {
  return LESSONS.find((lesson) => lesson.id === id) ?? null;
}
