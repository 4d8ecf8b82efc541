/** The term as the Meetings tab shows it: where each section stands, and which homework follows which meeting. */
import { homeworkStatusOf, type Gradebook, type HomeworkStatus } from '#shared/class/marks/gradebook.ts';
import { homeworkColumnId } from '#shared/class/base/columns.ts';
import type { ClassCommand } from '#shared/class/whole/types.ts';
import type { MeetingKey, MeetingSummary } from '#shared/class/meetings/meeting.ts';
import type { Section, Sitting } from '#shared/class/base/sections.ts';
import { positionIn } from '#shared/class/meetings/meeting-list.ts';
import { currentTraits } from '#shared/class/meetings/agenda/step-traits.ts';
import type { AssignmentView, DashboardView, HomeworkDraftView, SittingView } from '#shared/wire/class-view.ts';
import { meetingTimeOf, deadlineInAWeek } from '../base/dates.ts';
import { isUnstarted } from './meeting-list.ts';
import { hasHeldMeeting, meetingDue, ownSections } from '../people/sections/sections.ts';
import { DAY_MS } from '#shared/class/base/calendar-day.ts';

/** The groups that meet. Null stands for the whole class. */
export function meetingSections(view: DashboardView): readonly (Section | null)[] {
  const sections = ownSections(view);
  return sections.length > 1 || view.you?.sections ? sections : [null];
}

/** Every sitting so far. The current one counts as held once it has begun. */
export function sittingsSoFar(view: DashboardView): readonly SittingView[] {
  const all =
    view.sittings ??
    view.meetings.slice(0, view.meeting).map(({ began }, i) => {
      return { meeting: i + 1, section: null, began, held: i + 1 < view.meeting };
    });
  return all.map((one, i) => (i === all.length - 1 && !isUnstarted(view) ? { ...one, held: true } : one));
}

/** `due`: it is the next meeting for this section. `skipped`: the section has since held a later one. */
export type SittingStatus = 'live' | 'held' | 'due' | 'skipped' | 'later';

export function sittingStatusOf(view: DashboardView, sitting: Sitting): SittingStatus {
  const sittings = sittingsSoFar(view);
  const isRunning = !currentTraits(view.agenda).isWrapUp && hasHeldMeeting(sittings.slice(-1), sitting);
  if (isRunning) return 'live';
  // In a class that has one section or none, every sitting is everybody's.
  const own = sitting.section === null ? sittings.map((one) => ({ ...one, section: null })) : sittings;
  if (hasHeldMeeting(own, sitting)) return 'held';
  const due = meetingDue(own, sitting.section);
  return sitting.meeting === due ? 'due' : sitting.meeting < due ? 'skipped' : 'later';
}

/** The sections that are due to hold a meeting, and haven't begun it. */
export function sectionsToMeet(view: DashboardView, meeting = view.meeting): readonly Section[] {
  return meetingSections(view).flatMap((section) =>
    section !== null && sittingStatusOf(view, { meeting, section }) === 'due' ? section : [],
  );
}

/** The number of the latest meeting that any section has begun. Zero before the first. */
export function latestMeeting(view: DashboardView): number {
  return Math.max(0, ...sittingsSoFar(view).flatMap(({ held, meeting }) => (held ? meeting : [])));
}

export interface NextMeeting {
  readonly meeting: number;
  readonly isLive: boolean;
  /** The reader's sections that are holding it, or are due to. Null stands for the whole class. */
  readonly sections: readonly (Section | null)[];
}

/** The meeting that is on for the reader's sections, or else the earliest that one of them is due to hold. */
export function nextMeetingOf(view: DashboardView): NextMeeting {
  const groups = meetingSections(view);
  const having = (status: SittingStatus, meeting: number) =>
    groups.filter((section) => sittingStatusOf(view, { meeting, section }) === status);
  const live = having('live', view.meeting);
  if (live.length > 0) return { meeting: view.meeting, isLive: true, sections: live };
  const sittings = sittingsSoFar(view);
  const meeting = Math.min(latestMeeting(view) + 1, ...groups.map((section) => meetingDue(sittings, section)));
  return { meeting, isLive: false, sections: having('due', meeting) };
}

/** Ends the current sitting. Who meets next is left open. */
export function endCommand(view: DashboardView): ClassCommand {
  const { meeting, sittings = [] } = view;
  return sectionsToMeet(view).length > 0
    ? { type: 'hold-meeting', from: sittings.length, meeting, recess: true }
    : { type: 'next-meeting', from: meeting, recess: true };
}

/** The day that is planned for a section. For the whole class, it is the earliest of them all. */
export function plannedDay({ dates = [] }: Pick<MeetingSummary, 'dates'>, section: Section | null): number | null {
  const dateOf = (one: Section | null) => dates.filter((date) => date.section === one).map(meetingTimeOf)[0];
  const earliest = section === null && dates.length > 0 ? Math.min(...dates.map(meetingTimeOf)) : null;
  return dateOf(section) ?? dateOf(null) ?? earliest;
}

export type HomeworkView = AssignmentView | HomeworkDraftView;

/** The homework that follows a meeting. With null, the homework that follows no meeting. */
export function homeworkAfter(view: DashboardView, meeting: MeetingKey | null): readonly HomeworkView[] {
  const position = positionIn(view.meetings, meeting);
  return [...view.assignments, ...(view.drafts ?? [])].filter(
    (one) => positionIn(view.meetings, one.meeting) === position,
  );
}

/**
 * The usual deadline for a meeting's homework: a week after the last section meets. A section without a date is taken to
 * meet weekly. Null for a later meeting that has no date at all.
 */
export function usualDeadline(view: DashboardView, key: MeetingKey | null, now: number): number | null {
  const meeting = positionIn(view.meetings, key);
  const summary = view.meetings[meeting - 1];
  const isLater = meeting > view.meeting && summary?.began === null;
  if (isLater && plannedDay(summary, null) === null) return null;
  const sittings = sittingsSoFar(view);
  const days = meetingSections(view).map((section) => {
    if (summary === undefined || !['due', 'later'].includes(sittingStatusOf(view, { meeting, section }))) return now;
    const last = sittings.findLast((one) => one.held && one.section === section)?.began;
    return plannedDay(summary, section) ?? (section === null ? now : last ? last + 7 * DAY_MS : now + 6 * DAY_MS);
  });
  return new Date(deadlineInAWeek(Math.max(now, ...days))).getTime();
}

/** `count`: the students who have finished. `begun` includes them. `all` leaves out those who are excused. */
export type HomeworkProgress = Readonly<Record<'count' | 'all' | 'begun', number>>;

export function homeworkProgressOf(book: Gradebook, { assignment }: AssignmentView): HomeworkProgress | null {
  const index = book.columns.findIndex(({ id }) => id === homeworkColumnId(assignment));
  if (index === -1) return null;
  const statuses = book.rows.filter(({ dropped }) => !dropped).map((row) => homeworkStatusOf(book, row, index));
  const countOf = (wanted: HomeworkStatus): number => statuses.filter((status) => status === wanted).length;
  const begun = countOf('done') + countOf('begun');
  return { count: countOf('done'), begun, all: begun + countOf('not-begun') };
}
