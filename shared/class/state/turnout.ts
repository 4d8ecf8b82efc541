/**
 * A step of battles is one activity, however many a room plays, and so is a step in which the class is just playing. Who took
 * part is kept aside, so that the instructor can decide at any time whether it counts.
 */
import { withEntry } from '../collections.ts';
import type { ActivityCounted, Participated } from '../model/events.ts';
import { isUnanswered, scopeKey, workIn, type Activity, type Portfolio } from '../model/evidence.ts';
import { gamesAt, stepAt, stepId, type Plan } from '../model/plan.ts';
import type { ClassState } from '../model/state.ts';
import { traitsOf } from '../steps/traits.ts';

/** Null unless the games of this step count as one activity. By default, it is the step whose games are running. */
export function playActivity(plan: Plan, at = gamesAt(plan)): Activity | null {
  const step = stepAt(plan, at);
  return traitsOf(step).games === 'battles' || (step && 'optional' in step) ? `play ${stepId(plan, at)}` : null;
}

export const isPlay = (activity: Activity): boolean => activity.startsWith('play ');

/** Under the earlier rule of counting, the instructor has no say. */
export function isCounted({ term }: ClassState, { scope, activity }: Participated): boolean {
  const counted = 'meeting' in scope ? term.counted?.[scope.meeting] : undefined;
  return !isPlay(activity) || counted === undefined || counted[activity] === true;
}

/**
 * Takes an activity that no longer counts out of the marks of those who missed it, or of everybody if it is a `play`. A student
 * who was offered nothing else is left without marks, as before the offer.
 */
export function withoutOffers(portfolio: Portfolio, { meeting, activity }: ActivityCounted): Portfolio {
  const everyone = [...workIn(portfolio, { meeting })].flatMap(([who, work]) => {
    const rest = Object.entries(work.activities).filter(
      ([one, done]) => one !== activity || (done === true && !isPlay(activity)),
    );
    return rest.length === 0 && work.evidence.every(isUnanswered)
      ? []
      : [[who, { ...work, activities: Object.fromEntries(rest) }] as const];
  });
  return withEntry(portfolio, scopeKey({ meeting }), new Map(everyone));
}
