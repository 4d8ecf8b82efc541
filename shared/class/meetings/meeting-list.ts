/** Every meeting of a class: past, current and prepared. */
import { protocolIdOf } from '../../engine/game/protocol-id.ts';
import { grouped } from '../base/collections.ts';
import type { DateChange, MeetingDate, MeetingKey, MeetingAgenda, MeetingSummary } from './meeting.ts';
import type { StoredStep } from './agenda/agenda.ts';
import { sittingOf, sittingsIn } from './sittings.ts';
import type { MeetingsState } from './types.ts';

/** All meetings in teaching order. It reads no past agenda, so a snapshot's agendas stay unparsed. */
export function meetingSummaries(state: MeetingsState): readonly MeetingSummary[] {
  const { term, settings, labels, upcoming = [], schedule } = state;
  const sittings = sittingsIn(state).map(({ meeting }, i) => ({
    meeting,
    protocol: protocolIdOf(term.ended[i] ?? settings.room),
    began: (term.ended[i] ?? term).began,
  }));
  const numbered = [...grouped(sittings, ({ meeting }) => [meeting])].map(([number, own]) => ({
    key: labels?.get(number)?.id ?? number,
    number,
    topic: labels?.get(number)?.topic ?? null,
    protocol: protocolIdOf(own.at(-1) ?? {}),
    began: own.find(({ began }) => began !== null)?.began ?? null,
  }));
  const prepared = upcoming.map(({ id, topic, protocol }) => ({ key: id, number: null, topic, protocol, began: null }));
  return [...numbered, ...prepared].map((one, i) => (schedule?.[i]?.length ? { ...one, dates: schedule[i] } : one));
}

export type ListedMeeting = MeetingSummary & MeetingAgenda<StoredStep>;

export function meetingsIn(state: MeetingsState): readonly ListedMeeting[] {
  return meetingSummaries(state).map((one) => ({ ...one, steps: stepsOf(state, one) ?? [] }));
}

function stepsOf(state: MeetingsState, { key, number }: MeetingSummary): readonly StoredStep[] | undefined {
  if (number === null) return state.upcoming?.find(({ id }) => id === key)?.steps;
  return number === sittingOf(state).meeting ? state.plan.steps : state.plans?.get(number);
}

export function findMeeting<One extends MeetingSummary>(meetings: readonly One[], wanted: MeetingKey): One | undefined {
  return meetings.find(({ key, number }) => key === wanted || number === wanted);
}

/** From 1: the number that a meeting has, or will get if the order stays. 0 if there is no such meeting. */
export function positionIn(meetings: readonly MeetingSummary[], wanted: MeetingKey | null | undefined): number {
  return meetings.findIndex(({ key, number }) => key === wanted || (number !== null && number === wanted)) + 1;
}

/** Whether the class has had no meeting on this protocol before this one. Null stands for the latest that has begun. */
export function isFirstMeetingOn(state: MeetingsState, protocol: string, meeting: MeetingKey | null): boolean {
  const meetings = meetingSummaries(state);
  const position = positionIn(meetings, meeting) || meetings.findLastIndex(({ began }) => began !== null) + 1;
  const earlier = meetings.slice(0, Math.max(0, position - 1));
  return earlier.every((one) => one.protocol !== protocol || one.began === null);
}

export function isCurrentMeeting(state: MeetingsState, key: MeetingKey | undefined): boolean {
  const { meeting } = sittingOf(state);
  return key === undefined || key === meeting || key === state.labels?.get(meeting)?.id;
}

/** A date that is written back without its day keeps it, as long as its time is the same. */
export function withKnownDay(date: DateChange, known: readonly MeetingDate[] = []): DateChange {
  const same = known.filter(({ at }) => at === date.at);
  const day = date.day ?? (same.find(({ section }) => section === date.section) ?? same[0])?.day;
  return day === undefined ? date : { ...date, day };
}
