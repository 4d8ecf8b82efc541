/** The results of a step of battles, for the class and for each student. */
import type { Outlined } from '../../engine/game/outline.ts';
import { scoreOf, type BattleScore } from '../../engine/room/battle-set.ts';
import type { Concept } from '../../learning/questions/concepts.ts';
import { memo } from '../base/collections.ts';
import { workIn } from '../evidence/evidence.ts';
import type { Activity } from '../base/activities.ts';
import { playActivity } from '../meetings/participation/turnout.ts';
import { isOnlyPlay, traitsOf, type StepTraits } from '../meetings/agenda/step-traits.ts';
import { recordsIn, type Register } from '../people/records/records.ts';
import { classNeeds, type ClassNeed } from './standings/class-needs.ts';
import { currentWeek, pastOf, standingsOfStudent, type WeekInView } from './standings/week-standings.ts';
import type { MarksState } from './types.ts';

type SharedNeeds = readonly { readonly concept: Concept; readonly students: number }[];

export interface BattlesResult {
  /** Null if the battles don't come in sets. */
  readonly score: BattleScore | null;
  /** Once the battles are over: the two concepts on which the most students need work. One student is too few to show. */
  readonly needWork: SharedNeeds;
  /** The same for the students with an uncleared miss. */
  readonly missed: SharedNeeds;
}

/**
 * Null unless the class is at a step of battles, or at the first discussion after one, by which it `isOver`. A class that
 * only plays has its last battles in the wrap-up too.
 */
export function battlesStep({ agenda }: MarksState): { at: number; activity: Activity; isOver: boolean } | null {
  const traits = agenda.steps.slice(0, agenda.at + 1).map(traitsOf);
  const isEnding = traits.at(-1)?.isWrapUp === true && isOnlyPlay(agenda.steps);
  const isOver = isEnding || traits.at(-1)?.votes === 'shortlist';
  const isSubject = ({ games, hasPuzzle, votes }: StepTraits): boolean =>
    games !== null || hasPuzzle || (votes === 'shortlist' && !isEnding);
  const at = isOver ? traits.slice(0, -1).findLastIndex(isSubject) : agenda.at;
  const activity = traits[at]?.games === 'battles' ? playActivity(agenda, at) : null;
  return activity === null ? null : { at, activity, isOver };
}

/** Null unless `battlesStep` finds battles that come in sets. */
export function classScoreOf(state: MarksState): BattleScore | null {
  const step = battlesStep(state);
  if (step === null) return null;
  return state.scores?.get(step.activity) ?? ('sets' in (state.agenda.steps[step.at] ?? {}) ? scoreOf([]) : null);
}

const NEEDS = memo<Omit<BattlesResult, 'score'>>();

export function battlesResult(protocols: Outlined, state: MarksState, register: Register): BattlesResult | null {
  const { sitting, portfolio } = state;
  const step = battlesStep(state);
  if (step === null) return null;
  const score = classScoreOf(state);
  if (!step.isOver) return { score, needWork: [], missed: [] };
  const viewed = currentWeek(protocols, state);
  const inputs = [workIn(portfolio, { meeting: sitting }), register, state.present.size, pastOf(viewed)] as const;
  return { score, ...NEEDS(inputs, () => sharedNeeds(viewed, register)) };
}

function sharedNeeds(viewed: WeekInView, register: Register): Omit<BattlesResult, 'score'> {
  const { protocols, state } = viewed;
  const present = recordsIn(register).filter(({ pseudonyms }) => pseudonyms.some((who) => state.present.has(who)));
  const standings = present.map((record) => [record.id, standingsOfStudent(viewed, record)] as const);
  const needs = classNeeds(protocols, Object.fromEntries(standings));
  const commonest = (count: (need: ClassNeed) => number): SharedNeeds =>
    needs
      .map((need) => ({ concept: need.concept, students: count(need) }))
      .filter(({ students }) => students > 1)
      .sort((a, b) => b.students - a.students)
      .slice(0, 2);
  return { needWork: commonest(({ needWork }) => needWork), missed: commonest(({ missedBy }) => missedBy.length) };
}
