/** Moves a class's dates, within a term or to another. They move as local times, so daylight saving doesn't change a deadline's hour. */
import type { LocalTime, Material } from '#shared/class/material/material.ts';
import type { MeetingDate } from '#shared/class/meetings/meeting.ts';
import { LATEST_TIME, localTime } from '../../platform/browser/local-time.ts';
import { DAY_MS } from '#shared/class/base/calendar-day.ts';

export const dayOf = (time: LocalTime): string => time.slice(0, 10);
/** Whether a date field's value is complete. Its year passes through 2, 20 and 202 as it is typed. */
export const isDay = (text: string): boolean => /^\d{4}-/.test(text) && text >= '1970';
export const noonOn = (day: string): number => new Date(`${day}T12:00`).getTime();
const daysBetween = (from: string, to: string): number => (Date.parse(to) - Date.parse(from)) / DAY_MS;

/** A time that is on a meeting's day in this browser's zone, wherever the day was chosen. */
export function meetingTimeOf({ at, day }: MeetingDate): number {
  return day === undefined || day === dayOf(localTime(at)) ? at : noonOn(day);
}

/** The time to show for a held meeting. If it began within 12 hours of noon on its planned day, every zone shows that day. */
export function heldMeetingTime(began: number, dates: readonly MeetingDate[] = []): number {
  const planned = dates.find(({ at, day }) => day !== undefined && Math.abs(began - at) < DAY_MS / 2);
  return planned === undefined ? began : meetingTimeOf(planned);
}

/** Whether a sitting that began at this time is still today's class. */
export const isTodaysSitting = (began: number | null, now: number): boolean =>
  began !== null && now - began < DAY_MS / 2;

function later(time: LocalTime, days: number): LocalTime {
  const day = Math.min(Date.parse(dayOf(time)) + days * DAY_MS, Date.parse('9999-12-31'));
  return dayOf(new Date(Math.max(0, day)).toISOString()) + time.slice(10);
}

/** Sets one meeting's day. The later meetings move as far as it did, and those without a day follow week by week. */
export function rescheduleFrom(days: readonly string[], index: number, day: string): readonly string[] {
  const shift = isDay(days[index] ?? '') ? daysBetween(days[index] ?? '', day) : 0;
  const moved = [...days.slice(0, index), day];
  for (const old of days.slice(index + 1)) moved.push(isDay(old) ? later(old, shift) : later(moved.at(-1) ?? day, 7));
  return moved;
}

/** A deadline a week after this time, at the end of the day. */
export const deadlineInAWeek = (at: number): LocalTime => `${later(dayOf(localTime(at)), 7)}T23:59`;

function withTimes<From, To>(
  { start, ...material }: Material<From>,
  convert: (time: From) => To,
  convertDate: (date: MeetingDate<From>) => Omit<MeetingDate<To>, 'section'>,
): Material<To> {
  return {
    ...material,
    ...(start !== undefined && { start: convert(start) }),
    meetings: material.meetings.map(({ dates, ...meeting }) => ({
      ...meeting,
      ...(dates && { dates: dates.map((date) => ({ section: date.section, ...convertDate(date) })) }),
    })),
    homework: material.homework.map((one) => ({ ...one, until: one.until === null ? null : convert(one.until) })),
  };
}

/**
 * Converts the material's times to local times. These include the day, so `day` is omitted, and release 0.7.0 can read
 * the file too. If this time zone would change a chosen day, the author's zone is used instead, inferred from the nearest
 * such date being at noon.
 */
export function inLocalTime(material: Material): Material<LocalTime> {
  const chosen = material.meetings.flatMap(({ dates = [] }) => dates.filter(({ day }) => day !== undefined));
  const noons = chosen.some((date) => meetingTimeOf(date) !== date.at) ? chosen : [];
  const onClock = (time: number): LocalTime => {
    const [noon] = noons.toSorted((a, b) => Math.abs(a.at - time) - Math.abs(b.at - time));
    if (noon?.day === undefined) return localTime(time);
    const there = Math.min(time - noon.at + Date.parse(`${noon.day}T12:00Z`), Date.parse(`${LATEST_TIME}Z`));
    return new Date(there).toISOString().slice(0, LATEST_TIME.length);
  };
  return withTimes(material, onClock, (date) => ({ at: localTimeOf({ ...date, at: onClock(date.at) }) }));
}

/** If a file gives a `day`, it counts instead of the one in `at`. */
const localTimeOf = ({ at, day = dayOf(at) }: MeetingDate<LocalTime>): LocalTime => day + at.slice(10);

/** When the first meeting is planned, or else when it was held. */
export function firstMeeting({ start, meetings }: Material<LocalTime>): LocalTime | undefined {
  return meetings[0]?.dates?.map(localTimeOf).toSorted()[0] ?? start;
}

/** The day of the first meeting, or else the earliest date that there is. Null if there is none. */
export function firstDay(material: Material<LocalTime>): string | null {
  const planned = material.meetings.flatMap(({ dates = [] }) => dates.map(localTimeOf));
  const [earliest] = [...planned, ...material.homework.flatMap(({ until }) => until ?? [])].toSorted();
  const first = firstMeeting(material) ?? earliest;
  return first === undefined ? null : dayOf(first);
}

/** Suggests a start day that is on the same weekday as `first`, and not in the past. */
export function suggestedDay(first: string, now: number): string {
  return later(first, 7 * Math.max(0, Math.ceil(daysBetween(first, dayOf(localTime(now))) / 7)));
}

/** Moves every date by as many days as it takes to bring `firstDay` to `day`. Null leaves them where they are. */
export function shiftDatesTo(material: Material<LocalTime>, day: string | null): Material {
  const first = firstDay(material);
  const days = first === null || day === null ? 0 : daysBetween(first, day);
  const start = firstMeeting(material);
  const moved = (time: LocalTime): number => Math.max(0, new Date(later(time, days)).getTime());
  return withTimes({ ...material, ...(start !== undefined && { start }) }, moved, (date) => ({
    at: moved(localTimeOf(date)),
    day: dayOf(later(localTimeOf(date), days)),
  }));
}
