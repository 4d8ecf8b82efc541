/** The retention periods of a class, in days. They combine the server's defaults with the instructor's choice. */
import type { ClassState } from '../../class/model/class.ts';
import type { RetentionDays } from '../../wire/class-view.ts';
import type { HostLimits } from '../base/deps.ts';

export const DAY_MS = 86_400_000;

export type DayLimits = Pick<
  HostLimits,
  'unfinishedDays' | 'finishedDays' | 'longestDays' | 'classDays' | 'scheduledDays'
>;

/** `state` is null for data that belongs to no class. */
export function retentionOf(
  state: Pick<ClassState, 'keepDays'> | null,
  { unfinishedDays, finishedDays, longestDays, classDays }: DayLimits,
): RetentionDays {
  const chosen = state?.keepDays ?? null;
  const over = chosen === null ? finishedDays : Math.min(chosen, longestDays);
  return {
    chosen,
    over,
    byItself: finishedDays,
    most: longestDays,
    unfinished: Math.min(unfinishedDays, over),
    whole: state === null ? finishedDays : Math.max(classDays, over),
  };
}

/** The latest of a class's start date, its meetings' dates and its drafts' deadlines. 0 if it has none. */
export function lastDateOf({ start = 0, drafts = [], schedule = [] }: ClassState): number {
  return Math.max(start, ...schedule.flat().map(({ at }) => at), ...drafts.map(({ homework }) => homework.until ?? 0));
}

/** How many days after `usedAt` to keep a class that awaits a scheduled date. Its retention period starts only on that date. */
export function daysForSchedule(lastDate: number, usedAt: number, { classDays, scheduledDays }: DayLimits): number {
  return lastDate > usedAt ? Math.min((lastDate - usedAt) / DAY_MS + classDays, scheduledDays) : 0;
}

const TRIAL: RetentionDays = { chosen: null, over: 1, byItself: 1, most: 1, unfinished: 1, whole: 1 };

export function retentionAt(state: ClassState, now: number, limits: DayLimits): RetentionDays {
  if (state.trialEnds !== undefined) return TRIAL;
  const keeping = retentionOf(state, limits);
  const days = Math.max(keeping.whole, Math.floor(daysForSchedule(lastDateOf(state), now, limits)));
  return {
    ...keeping,
    ...(days > keeping.whole && { scheduled: days }),
    ...((state.start ?? 0) > now + days * DAY_MS && { endsBeforeStart: true }),
  };
}
