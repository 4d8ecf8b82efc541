/**
 * Tracks who took part in a sitting's games. This is kept apart from the marks, so that the instructor can decide at any
 * time whether they count. A step of battles or of optional play is one `play` activity, and any other game is its own.
 */
import { withEntry } from '../../base/collections.ts';
import {
  isUnanswered,
  NO_WORK,
  scopeKey,
  workIn,
  type ActivityCounted,
  type ParticipatedEvent,
  type Portfolio,
  type Work,
} from '../../evidence/evidence.ts';
import type { Activity, Scope } from '../../base/activities.ts';
import { gamesAt, agendaStepAt, stepId, type Agenda } from '../agenda/agenda.ts';
import { traitsOf } from '../agenda/step-traits.ts';
import { sittingScheme } from '../sittings.ts';
import type { MeetingsState } from '../types.ts';

/** Null unless the games of this step count as one activity. By default, it is the step whose games are running. */
export function playActivity(plan: Agenda, at = gamesAt(plan)): Activity | null {
  const step = agendaStepAt(plan, at);
  return traitsOf(step).games === 'battles' || (step && 'optional' in step) ? `play ${stepId(plan, at)}` : null;
}

const isPlayActivity = (activity: Activity): boolean => activity.startsWith('play ');
export const isGame = (activity: Activity): boolean => activity.startsWith('game ');

/** The name under which an activity is counted or ruled out. Each room has its own games, so they all share one. */
export const countedAs = (activity: Activity): Activity => (isGame(activity) ? 'game' : activity);

export const hasTurnout = (activity: Activity): boolean => isPlayActivity(activity) || countedAs(activity) === 'game';

/** Whether this participation is marked. A `play` activity is once it counts, and a game is unless it has been ruled out. */
export function isParticipationMarked({ term }: MeetingsState, { scope, activity }: ParticipatedEvent): boolean {
  const counted = 'meeting' in scope ? term.counted?.[scope.meeting] : undefined;
  if (counted === undefined || !hasTurnout(activity)) return true;
  return counted[countedAs(activity)] ?? isGame(activity);
}

/**
 * Takes an activity that no longer counts out of the marks of those who missed it, or of everybody if it has a turnout. A
 * student who was offered nothing else is left without marks, as before the offer. Excuses stay, in case it counts again.
 */
export function withoutActivity(portfolio: Portfolio, { meeting, activity }: ActivityCounted): Portfolio {
  const everyone = [...workIn(portfolio, { meeting })].flatMap(([who, work]) => {
    const rest = Object.entries(work.activities).filter(
      ([one, done]) => countedAs(one as Activity) !== activity || (done === true && !hasTurnout(activity)),
    );
    return rest.length === 0 && work.evidence.every(isUnanswered) && work.excused === undefined
      ? []
      : [[who, { ...work, activities: Object.fromEntries(rest) }] as const];
  });
  return withEntry(portfolio, scopeKey({ meeting }), new Map(everyone));
}

/**
 * A student's work as it is marked. Under the current scheme, they have also missed whatever counted while they weren't
 * in the sitting. That is stored only when the sitting ends, so a latecomer isn't listed as struggling, and somebody who
 * only looks in at the wrap-up stays without marks.
 */
export function markedWork(state: MeetingsState, scope: Scope, who: string): Work {
  const { portfolio, meeting, term, closed = [] } = state;
  const work = workIn(portfolio, scope).get(who) ?? NO_WORK;
  const isCurrent = scopeKey(scope) === scopeKey({ meeting });
  if (!isCurrent || !sittingScheme(state).scheme || Object.keys(work.activities).length === 0) return work;
  const missed = [...closed].flatMap(([activity, expected]) => {
    const counts = term.counted?.[meeting]?.[countedAs(activity)] === true;
    return counts && !(activity in work.activities) && !expected.includes(who) ? [[activity, false] as const] : [];
  });
  return missed.length === 0 ? work : { ...work, activities: { ...Object.fromEntries(missed), ...work.activities } };
}

/** Files what each student has missed in the current sitting with their other work. */
export function withMissedWork(state: MeetingsState): Portfolio {
  const scope = { meeting: state.meeting };
  if (!sittingScheme(state).scheme) return state.portfolio;
  const everyone = [...workIn(state.portfolio, scope).keys()].map(
    (who) => [who, markedWork(state, scope, who)] as const,
  );
  return withEntry(state.portfolio, scopeKey(scope), new Map(everyone));
}
