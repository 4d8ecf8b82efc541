/** A client before wire version 10 isn't sent a date's `day`. It would pass that on to a release that refuses it, or leave it stale. */
import { memo } from '../../class/collections.ts';
import type { MeetingSummary } from '../../class/model/meetings.ts';
import type { ClassView } from '../../wire/class-view.ts';
import { DAYS_SINCE } from '../../wire/wire.ts';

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
