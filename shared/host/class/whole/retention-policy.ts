/** How long a class and its games are kept, in days. Infinity means until somebody deletes them, which is the default. */
import type { StoredStep } from '#shared/class/meetings/agenda/agenda.ts';
import type { ClassState } from '#shared/class/whole/types.ts';
import { DELETING_DAYS, FOR_GOOD } from '#shared/class/meetings/rooms/games.ts';
import { meetingsIn } from '#shared/class/meetings/meeting-list.ts';
import type { RetentionDays } from '#shared/wire/class-view.ts';
import type { HostLimits } from '../../base/deps.ts';
import { DAY_MS } from '#shared/class/base/calendar-day.ts';

/** A class that has nothing to lose is deleted after this long without use. */
const EMPTY_CLASS_DAYS = 180;

/** The fields that the built-in agendas set. Any other, including one that is added later, is the instructor's own material. */
const STOCK_FIELDS = new Set(['kind', 'id', 'minutes', 'lesson', 'puzzle', 'campaign', 'sets', 'story', 'optional']);

export type DayLimits = Pick<
  HostLimits,
  'unfinishedDays' | 'finishedDays' | 'longestDays' | 'classDays' | 'scheduledDays'
>;

/** The days for which a class keeps each game after its last move. */
export function gameDays({ keepDays }: ClassState, { longestDays }: DayLimits): number {
  // The longer periods were chosen to save games from a default of 30 days, so they delete nothing.
  return Math.min(DELETING_DAYS.find((days) => days === keepDays) ?? Infinity, longestDays);
}

/** The days for which a class is kept after its last use. `hasRecords`: it has a roster, or somebody has joined. */
export function classDays(state: ClassState, hasRecords: boolean, limits: DayLimits): number {
  if (limits.classDays === Infinity)
    return state.rehearsal !== null || (!hasRecords && isEmpty(state)) ? EMPTY_CLASS_DAYS : Infinity;
  // A class lasts for as long as its instructor has asked to keep its games.
  return Math.max(limits.classDays, Math.min(state.keepDays ?? 0, limits.longestDays));
}

/** Whether the class has no students and none of the instructor's own material. */
function isEmpty(state: ClassState): boolean {
  const { present, absent, left, lessons, games, assignments, drafts = [], gradebook } = state;
  if ([present, absent, left, lessons].some(({ size }) => size > 0)) return false;
  if ([games, assignments, drafts, gradebook.uploads ?? []].some(({ length }) => length > 0)) return false;
  const meetings = meetingsIn(state);
  return meetings.length === 1 && meetings.every(({ topic, steps }) => topic === null && steps.every(isStockStep));
}

function isStockStep(step: StoredStep): boolean {
  return Object.keys(step).every((field) => STOCK_FIELDS.has(field));
}

/** How many days after `usedAt` to keep a class that has this period. With a date ahead, the period starts only on the last one. */
export function withSchedule(days: number, state: ClassState, usedAt: number, { scheduledDays }: DayLimits): number {
  const { termStart = 0, drafts = [], schedule = [] } = state;
  const dates = [
    termStart,
    ...schedule.flat().map(({ at }) => at),
    ...drafts.map(({ homework }) => homework.until ?? 0),
  ];
  const daysAhead = (Math.max(...dates) - usedAt) / DAY_MS;
  return Math.max(days, Math.min(daysAhead + days, scheduledDays));
}

const TRIAL: RetentionDays = { chosen: null, over: 1, byItself: 1, most: 1, unfinished: 1, whole: 1 };

const finite = (days: number): number => Math.min(days, FOR_GOOD);

export function retentionAt(state: ClassState, hasRecords: boolean, now: number, limits: DayLimits): RetentionDays {
  if (state.trialEnds !== undefined) return TRIAL;
  const over = finite(gameDays(state, limits));
  const most = finite(limits.longestDays);
  const whole = classDays(state, hasRecords, limits);
  const days = Math.floor(withSchedule(whole, state, now, limits));
  return {
    chosen: state.keepDays,
    over,
    byItself: most,
    most,
    unfinished: over,
    whole: finite(whole),
    ...(whole < limits.classDays && state.rehearsal === null && { whileEmpty: true }),
    ...(days > whole && { scheduled: days }),
    ...((state.termStart ?? 0) > now + days * DAY_MS && { endsBeforeStart: true }),
  };
}
