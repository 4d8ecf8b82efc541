/** The activities behind a participation mark: those that a student took part in, and those that they missed. */
import { NO_WORK, scopeKey, withShelvedActivities, workIn, type Work } from '../evidence/evidence.ts';
import type { Activity, ActivityDetail, ActivityMiss, Scope } from '../base/activities.ts';
import { hasLegacyGrades } from '../meetings/rooms/games.ts';
import { countingStatusOf, gamesCountingStatus, type CountingStatus } from '../meetings/participation/counting.ts';
import { participationOf } from '../evidence/work-marks.ts';
import { missCauseOf, type MissCause } from '../meetings/participation/misses.ts';
import type { Outlined } from '../../engine/game/outline.ts';
import { countedAs, isGame, markedWork } from '../meetings/participation/turnout.ts';
import { currentTraits } from '../meetings/agenda/step-traits.ts';
import { ACTIVITY_RULES, countingAt, fullPortfolio } from '../meetings/steps/table.ts';
import type { ActivityRules } from '../meetings/steps/step-rules.ts';
import type { MarksState, MarksEvent } from './types.ts';
import type { OfType } from '../base/part.ts';

/** These fields are set only for an activity that the student missed in a meeting at which they were present. */
interface Missed {
  /** Identifies the activity in an `excuse` command. */
  readonly id?: Activity;
  readonly excused?: true;
  readonly why?: Pick<ActivityMiss, 'seconds' | 'offline'> & { readonly cause: MissCause };
}

export type ActivityView = { readonly done: boolean } & Missed & ActivityDetail;

type Entry = readonly [activity: Activity, done: boolean];

const NOT_BEGUN: readonly Entry[] = [
  ['homework', false],
  ['homework end', false],
];

/** A student's activities, in the order offered. The participation mark is the share of the unexcused ones that are done. */
export function activitiesOf(
  protocols: Outlined,
  state: MarksState,
  scope: Scope,
  who: string,
): readonly ActivityView[] {
  if ('meeting' in scope) {
    const work = workIn(fullPortfolio(state), scope).get(who) ?? NO_WORK;
    const own = markedIn(state, scope.meeting, who);
    return (own.length > 0 ? own : missedByAbsent(state, scope.meeting)).map(([activity, done]) => {
      const view = { ...describe(protocols, state, { sitting: scope.meeting, activity, work }), done };
      return done || own.length === 0 ? view : { ...view, ...missedView(work, activity) };
    });
  }
  if (hasLegacyGrades(state, scope)) return [];
  const own = entriesOf(workIn(state.portfolio, scope).get(who));
  return (own.length === 0 ? NOT_BEGUN : own).map(([activity, done]) => ({
    kind: activity === 'homework end' ? activity : 'homework',
    done,
  }));
}

export type CountableActivity = CountingStatus & ActivityDetail;

export function countableActivities(protocols: Outlined, state: MarksState, now: number): readonly CountableActivity[] {
  const current = countingAt(state, now);
  const statusOf = (activity: Activity): CountingStatus | null => {
    if (activity === 'game') return gamesCountingStatus(state);
    return activity === current?.activity ? current : countingStatusOf(state, { activity, since: null }, now);
  };
  const left = [...(state.closed?.keys() ?? [])].map(countedAs);
  return [...new Set<Activity>([...left, 'game', ...(current ? [current.activity] : [])])].flatMap((activity) => {
    const counting = statusOf(activity);
    const detail = describe(protocols, state, { sitting: state.meeting, activity, work: NO_WORK });
    return counting ? { ...counting, ...detail } : [];
  });
}

function entriesOf({ activities }: Work = NO_WORK): readonly Entry[] {
  return Object.entries(activities).map(([activity, done]) => [activity as Activity, done === true]);
}

/** The event that gives or withdraws an excuse. Null unless the student missed that activity. `state` must include shelved work. */
export function excuseFor(
  state: MarksState,
  excuse: Omit<OfType<MarksEvent, 'excused'>, 'type' | 'mark'>,
): OfType<MarksEvent, 'excused'> | null {
  const { meeting, who, activity, on } = excuse;
  const activities = Object.fromEntries(markedIn(state, meeting, who));
  if (activities[activity] !== false) return null;
  const excused = { ...workIn(state.portfolio, { meeting }).get(who)?.excused, [activity]: on };
  const mark = participationOf({ ...NO_WORK, activities, excused });
  return { type: 'excused', ...excuse, ...(meeting < state.meeting && { mark }) };
}

/** Empty for a student who was absent. */
function markedIn(state: MarksState, meeting: number, who: string): readonly Entry[] {
  return entriesOf(markedActivities(state, meeting, who));
}

/** A student's work in a sitting, with the activities that their mark counts, even if it is shelved. */
export function markedActivities(state: MarksState, meeting: number, who: string): Work {
  const live = markedWork(state, { meeting }, who);
  const work = { ...live, ...withShelvedActivities(live, state.trails?.get(scopeKey({ meeting }))?.get(who)) };
  const final = state.term.ended[meeting - 1]?.marks;
  const own = final === undefined || who in final ? entriesOf(work) : [];
  // Omit games that were marked only after the meeting had ended: they aren't part of its mark.
  const markUpTo = (index: number): number =>
    participationOf({ ...work, activities: Object.fromEntries(own.slice(0, index + 1)) }).participation;
  const last = own.findLastIndex((_, i) => markUpTo(i) === final?.[who]?.participation);
  return { ...work, activities: Object.fromEntries(last === -1 ? own : own.slice(0, last + 1)) };
}

/** Each room has its own games, so an absent student has missed as much as the busiest classmate was offered. */
function missedByAbsent({ portfolio, term, plan }: MarksState, meeting: number): readonly Entry[] {
  const everyone = [...workIn(portfolio, { meeting }).values()];
  const counted = term.counted?.[meeting];
  // An activity that doesn't count is still listed for those who took part.
  const counts = ([activity]: Entry): boolean => !counted || counted[isGame(activity) ? 'game' : activity] === true;
  const [most = []] = everyone.map((work) => entriesOf(work).filter(counts)).sort((a, b) => b.length - a.length);
  const isOpen = meeting > term.ended.length && currentTraits(plan).ticket === 'open';
  return most.flatMap(([activity]) => (isOpen && activity === 'ticket' ? [] : [[activity, false] as const]));
}

function missedView({ misses, excused }: Work, id: Activity): Missed {
  const miss = misses?.[id];
  return {
    id,
    ...(excused?.[id] === true && { excused: true }),
    ...(miss && { why: { cause: missCauseOf(miss), seconds: miss.seconds, offline: miss.offline } }),
  };
}

const describe: ActivityRules['describe'] = (protocols, state, of) => {
  const [kind, session] = of.activity.split(' ');
  if (kind === 'game') return { kind, at: state.played.find((game) => game.session === session)?.at ?? null };
  const rules = ACTIVITY_RULES.find((one) => one.kind === kind);
  if (rules === undefined) throw new RangeError(`no kind of step has the activity "${of.activity}"`);
  return rules.describe(protocols, state, of);
};
