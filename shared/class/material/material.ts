/** What instructors prepare for a class, as opposed to what happens in it. It is what is saved, loaded and copied (ADR 49). */
import type { Lesson } from '../../learning/lessons/lesson.ts';
import type { HomeworkDraft } from '../homework/homework.ts';
import type { UploadSettings } from '../evidence/mark-pair.ts';
import type { MarkKind } from '../base/columns.ts';
import type { MeetingDate, MeetingAgenda } from '../meetings/meeting.ts';

export interface GradingSettings {
  readonly gradeBy: MarkKind;
  /** The numbers of the meetings that don't count towards the average. */
  readonly leftOutMeetings: readonly number[];
  readonly columns: readonly (UploadSettings & { readonly leftOut?: boolean })[];
}

/** Its texts refer to its pictures by id. A time is in milliseconds since 1970, or a `LocalTime` in a file. */
export interface Material<Time = number> {
  readonly name?: string;
  readonly start?: Time;
  readonly lessons: readonly Lesson[];
  readonly meetings: readonly (MeetingAgenda & { readonly dates?: readonly MeetingDate<Time>[] })[];
  /** A draft's `meeting` is a position in `meetings`, from 1. If there are none, it is a position in the class. */
  readonly homework: readonly HomeworkDraft<Time>[];
  readonly weights?: GradingSettings;
}

/** What a calendar and a clock show, in no particular time zone: `2027-09-14T23:59`. */
export type LocalTime = string;

export const NO_MATERIAL: Material<never> = { lessons: [], meetings: [], homework: [] };
