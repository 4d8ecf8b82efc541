/** The list of a class's meetings. One that is only prepared has an id, and gets its number when the class reaches it. */
import type { MeetingStep, StoredStep } from './agenda/agenda.ts';
import type { Section } from '../base/sections.ts';

/** In characters. It also limits the name of a class. */
export const LONGEST_TOPIC = 80;
/** The limit on prepared meetings. This many of the largest agendas can still be loaded into a new class without a pause. */
export const MAX_MEETINGS = 200;
/** The limit on dates across all meetings and sections, because every dashboard is sent them all. */
export const MAX_DATES = 500;

/** A meeting's number, or the id under which it was prepared. An id stays valid once the meeting has a number. */
export type MeetingKey = number | string;

/** The day for which a meeting is planned. It only informs the team: nothing starts because of it. */
export interface MeetingDate<Time = number> {
  /** Null: every section that has no date of its own. */
  readonly section: Section | null;
  /** A time on that day. Pages send noon in their own time zone. */
  readonly at: Time;
  /** Such as `2027-09-14`. Without it, the day is the one on which `at` falls for each reader. */
  readonly day?: string;
}

/** Dates by position in the list of meetings. They stay in calendar order when meetings change places. */
export type Schedule = readonly (readonly MeetingDate[])[];

/** Null clears the date. */
export type DateChange = MeetingDate<number | null> & { readonly meeting: MeetingKey };

export interface MeetingAgenda<Kind extends StoredStep = MeetingStep> {
  readonly topic: string | null;
  readonly protocol: string;
  readonly steps: readonly Kind[];
}

export interface PreparedMeeting extends MeetingAgenda {
  readonly id: string;
}

/** What is known about a meeting without reading its agenda. */
export interface MeetingSummary extends Omit<MeetingAgenda, 'steps'> {
  /** The meeting's id if it has one, so that the key never changes. */
  readonly key: MeetingKey;
  /** Null while it is only prepared. */
  readonly number: number | null;
  /** When its first sitting began, in milliseconds since 1970. */
  readonly began: number | null;
  readonly dates?: readonly MeetingDate[];
}
