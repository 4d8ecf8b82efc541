/** A client before wire version 10 isn't sent a date's `day`. It would pass that on to a release that refuses it, or leave it stale. */
import { memo } from '../../class/collections.ts';
import type { Material } from '../../class/model/material.ts';
import type { MeetingSummary } from '../../class/model/meetings.ts';
import type { ClassView } from '../../wire/class-view.ts';
import { DAYS_SINCE } from './versions.ts';

export function meetingForVersion<One extends Pick<MeetingSummary, 'dates'>>(meeting: One, version: number): One {
  if (version >= DAYS_SINCE || meeting.dates === undefined) return meeting;
  return { ...meeting, dates: meeting.dates.map(({ section, at }) => ({ section, at })) };
}

const MEETINGS = memo<readonly MeetingSummary[]>();

export function withoutDays(view: ClassView, version: number): ClassView {
  if (version >= DAYS_SINCE || view.role !== 'instructor') return view;
  const { meetings } = view;
  return { ...view, meetings: MEETINGS([meetings], () => meetings.map((one) => meetingForVersion(one, version))) };
}

/**
 * An older client may copy material to another class, so each `day` is encoded in the id of one of the meeting's steps:
 * `v10-1799697600000-2027-01-11`. A day is restored only to a date that still has this time.
 */
export function withPackedDays(meeting: Material['meetings'][number], version: number): Material['meetings'][number] {
  if (version >= DAYS_SINCE || meeting.dates === undefined) return meeting;
  const ids = [...new Set(meeting.dates.flatMap(({ at, day }) => (day === undefined ? [] : `v10-${at}-${day}`)))];
  // Keep the digits that `packSteps` may already have put at the end of the step's id.
  const steps = meeting.steps.map((step, i) =>
    ids[i] === undefined ? step : { ...step, id: `${ids[i]}${step.id?.split('-')[2] ?? ''}` },
  );
  return { ...meetingForVersion(meeting, version), steps };
}

/** The day that these steps' ids give to a time. */
export function packedDay(ids: readonly unknown[], at: number): string | undefined {
  const prefix = `v10-${at}-`;
  return ids
    .find((id): id is string => typeof id === 'string' && id.startsWith(prefix))
    ?.slice(prefix.length, prefix.length + 'YYYY-MM-DD'.length);
}
