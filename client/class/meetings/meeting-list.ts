import type { MeetingKey, MeetingSummary } from '#shared/class/meetings/meeting.ts';
import { minutesOf, presetAgendas, type MeetingStep } from '#shared/class/meetings/agenda/agenda.ts';
import { digestOf } from '#shared/class/base/digest.ts';
import { positionIn } from '#shared/class/meetings/meeting-list.ts';
import { currentTraits, traitsOf } from '#shared/class/meetings/agenda/step-traits.ts';
import type { Outline } from '#shared/engine/game/outline.ts';
import { protocolIdOf } from '#shared/engine/game/protocol-id.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import { m } from '#messages';
import type { Lecture } from '../base/protocol-parts.ts';

const USUAL_MINUTES = 50;

export const currentKey = ({ meetings, meeting }: DashboardView): MeetingKey => meetings[meeting - 1]?.key ?? meeting;

/** A meeting's number and topic. A removed meeting is numbered as if it were restored, at the end of the list. */
export function meetingTitle({ meetings }: DashboardView, { key, topic }: MeetingSummary): string {
  const meeting = positionIn(meetings, key) || meetings.length + 1;
  return [m.term_meeting({ meeting }), topic].filter(Boolean).join(' · ');
}

/** Whether the current meeting's whole agenda can still be replaced. */
export function isUnstarted({ agenda: { at, finished, games } }: DashboardView): boolean {
  return at === 0 && finished.length === 0 && games === 'none';
}

/** Whether the current meeting has begun, and hasn't reached its wrap-up. */
export function isMeetingLive(view: DashboardView): boolean {
  return !view.otherSection && !isUnstarted(view) && !currentTraits(view.agenda).isWrapUp;
}

type Earlier = readonly Pick<MeetingSummary, 'protocol'>[];

/** The protocol's prepared agendas for a meeting that follows these. */
export function preparedAgendas(outline: Outline, earlier: Earlier): readonly (readonly MeetingStep[])[] {
  return presetAgendas(outline, earlier.filter(({ protocol }) => protocol === outline.id).length);
}

/** The protocol's prepared agenda that is closest in length. Zero minutes stand for an untimed agenda. */
export function nearestAgenda(outline: Outline, minutes: number, earlier: Earlier): readonly MeetingStep[] {
  const agendas = preparedAgendas(outline, earlier);
  const distance = (agenda: readonly MeetingStep[]): number => Math.abs(minutesOf(agenda) - (minutes || USUAL_MINUTES));
  const [nearest = []] = agendas.filter((agenda) => minutesOf(agenda) > 0).sort((a, b) => distance(a) - distance(b));
  return agendas.find((agenda) => minutesOf(agenda) === minutes) ?? nearest;
}

/** The lecture adapted to this meeting. A meeting that includes the briefing always gets the introductory version. */
export function lectureFor(
  lecture: Lecture,
  { agenda: { steps }, meetings, meeting, settings }: DashboardView,
): Lecture {
  if (steps.some((step) => traitsOf(step).introduces && !('campaign' in step))) return lecture;
  const earlier = meetings.slice(0, meeting - 1).filter(({ protocol }) => protocol === protocolIdOf(settings.room));
  const theme = lecture.themeOf?.(steps, earlier.length);
  if (theme !== undefined) return { ...lecture, ...theme, notes: { ...lecture.notes, ...theme.notes } };
  return earlier.length === 0 ? lecture : { ...lecture, opening: m.notes_recap };
}

export const stepDigest = (step: MeetingStep): string =>
  digestOf({ ...step, id: undefined, minutes: undefined, sets: undefined });
export const hasStep = (agenda: readonly MeetingStep[], step: MeetingStep): boolean =>
  agenda.map(stepDigest).includes(stepDigest(step));

export const isSameAgenda = (one: readonly MeetingStep[], other: readonly MeetingStep[]): boolean =>
  one.length === other.length &&
  other.every((step, i) => step.minutes === one[i]?.minutes && stepDigest(step) === stepDigest(one[i]));

/** Whether an agenda has a step that comes only from its protocol's sequel, such as Multi-Paxos. */
export function hasSequelStep(
  steps: readonly MeetingStep[],
  sequel: readonly MeetingStep[],
  usual: readonly (readonly MeetingStep[])[],
): boolean {
  return steps.some((step) => hasStep(sequel, step) && !hasStep(usual.flat(), step));
}
