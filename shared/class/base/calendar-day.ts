/** A day of the calendar, such as `2027-09-14`, which is the same in every time zone. */
import * as v from 'valibot';
import { checkFields } from '../../engine/game/schemas.ts';

export const HOUR_MS = 3_600_000;

/** The day's midnight in UTC, in milliseconds since 1970. Null if there is no such day. */
export function midnightOf(text: string): number | null {
  const [, year = 0, month = 0, day = 0] = /^(\d{4})-(\d\d)-(\d\d)$/.exec(text)?.map(Number) ?? [];
  const leapsTo = (last: number): number => Math.floor(last / 4) - Math.floor(last / 100) + Math.floor(last / 400);
  const months = [31, 28 + leapsTo(year) - leapsTo(year - 1), 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];
  if (day < 1 || day > (months[month - 1] ?? 0)) return null;
  const newYear = 365 * (year - 1970) + leapsTo(year - 1) - leapsTo(1969);
  return months.slice(0, month - 1).reduce((sum, days) => sum + days, newYear + day - 1) * 24 * HOUR_MS;
}

export const calendarDay = v.custom<string>((value) => typeof value === 'string' && midnightOf(value) !== null);

interface DayAndTime {
  readonly at: unknown;
  readonly day?: string;
}

/** Refuses a `day` on which the time beside it can't fall. */
export const checkDay = <Given extends DayAndTime>(): v.RawCheckAction<Given> =>
  checkFields((given) => (isOnItsDay(given) ? null : ['day']));

/** Whether `at` falls on `day` in some time zone. Also true if `day` is missing or `at` is not a number. */
function isOnItsDay({ at, day }: DayAndTime): boolean {
  if (day === undefined || typeof at !== 'number') return true;
  const hours = (at - (midnightOf(day) ?? NaN)) / HOUR_MS;
  return hours >= -14 && hours < 24 + 12;
}

export const DAY_MS = 86_400_000;
