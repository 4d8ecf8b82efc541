import { inCourseOrder } from '#shared/learning/course/course.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { ProtocolGoal } from '#shared/learning/lessons/lesson.ts';
import type { GameTimes, Lessons } from '#shared/learning/lessons/part.ts';
import type { Verdict } from '../judge/verdict.ts';
import type { PlayerCommand } from '../play/commands.ts';
import { hintsOn } from '../play/help.ts';
import type { PlayerView } from '../play/view.ts';
import type { Concept } from '../questions/concepts.ts';
import { actIn, hasPlayed, isCorrectMove, movesIn } from './decisions.ts';
import { crossingLesson } from './ladder/crossing.ts';
import { duelLesson } from './ladder/duel.ts';
import { fiveArmies } from './ladder/five-armies.ts';
import { ghostLetter } from './ladder/ghost-letter.ts';
import { lostNotebook } from './ladder/lost-notebook.ts';
import { noGeneralKnows } from './ladder/no-general-knows.ts';
import { oneAfterAnother } from './ladder/one-after-another.ts';
import { oneGeneral } from './ladder/one-general.ts';
import { oneOfficer } from './ladder/one-officer.ts';
import { overtakenLesson } from './ladder/overtaken.ts';
import { redArmyLesson } from './ladder/red-army.ts';
import { retryLesson } from './ladder/retry.ts';
import { sameRaid } from './ladder/same-raid.ts';
import { sleepingOfficer } from './ladder/sleeping-officer.ts';
import { stubbornOfficer } from './ladder/stubborn-officer.ts';
import { twoArmies } from './ladder/two-armies.ts';
import { vanishedLesson } from './ladder/vanished.ts';
import { allAtOnce } from './rooms/all-at-once.ts';
import { saboteurLesson } from './rooms/saboteur.ts';
import type { DecisionAct, SceneLesson } from './lesson.ts';

/** The last two are for rooms full of people, and repeat ideas from the course. */
export const PAXOS_LESSONS: readonly SceneLesson[] = inCourseOrder([
  crossingLesson,
  duelLesson,
  fiveArmies,
  ghostLetter,
  lostNotebook,
  noGeneralKnows,
  oneAfterAnother,
  oneGeneral,
  oneOfficer,
  overtakenLesson,
  redArmyLesson,
  retryLesson,
  sameRaid,
  sleepingOfficer,
  stubbornOfficer,
  twoArmies,
  vanishedLesson,
  allAtOnce,
  saboteurLesson,
]);

const CONCEPT_OF: Readonly<Record<DecisionAct, Concept>> = {
  prepare: 'progress',
  accept: 'choosing',
  claim: 'chosen',
  'answer-prepare': 'reporting',
  'answer-accept': 'accepting',
};

export const lessons: Lessons = {
  builtIn: PAXOS_LESSONS,
  concepts: CONCEPT_OF,
  movesIn,
  actIn: (move: PlayerCommand, view: PlayerView) => actIn(move, view),
  isSound: (move: PlayerCommand, view: PlayerView) => isCorrectMove(hintsOn(view, move)),
  hasPlayed,
  marksOnlyFirst: ({ header }: PlayerView) => header.officers === undefined,
  reaches,
  chosenIn: ({ chosen }: Verdict) => chosen.map(({ value }) => value),
  impliedSettings,
};

function reaches(goal: ProtocolGoal, role: Seat | 'red', verdict: Verdict, clock: GameTimes | null): boolean | null {
  switch (goal.kind) {
    case 'victory':
      return verdict.battle.outcome === 'victory';
    case 'know':
      return role !== 'red' && verdict.knows[role] !== null;
    case 'chosen':
      return verdict.chosen.some(({ value }) => value === goal.value);
    case 'delay':
      return clock === null ? null : isDelayed(goal, verdict, clock);
  }
}

type DelayGoal = Extract<ProtocolGoal, { kind: 'delay' }>;

/** Whether no time was chosen for long enough, within the budget. A game that ended earlier does not count. */
function isDelayed({ for: least, budget }: DelayGoal, { chosen: [first] }: Verdict, clock: GameTimes): boolean | null {
  if ((first === undefined ? clock.end : clock.at(first.seq)) < least) return false;
  if (budget === undefined) return true;
  const stopped = clock.stopped(least);
  return stopped === null ? null : stopped <= budget;
}

/** Converts the lesson's `saboteur` to the room's form of it: a seat with a secret order to break a rule. */
function impliedSettings({ saboteur }: SceneLesson): object {
  return saboteur === undefined ? {} : { stage: { [saboteur.seat]: { breaks: saboteur.rule } } };
}
