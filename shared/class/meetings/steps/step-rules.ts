/** The interface that each kind of step implements, and the schemas that several kinds share. */
import * as v from 'valibot';
import type { Outline, Outlined } from '#shared/engine/game/outline.ts';
import type { Named } from '#shared/engine/game/protocol-id.ts';
import { number, seat, wholeNumber } from '#shared/engine/game/schemas.ts';
import { allConcepts } from '#shared/learning/questions/concepts.ts';
import { AGENDA_LIMITS, type SlidePosition, type StepView, type StoredStep } from '../agenda/agenda.ts';
import { QUESTION_LIMITS, type OwnQuestion } from '../../base/questions.ts';
import type { SettingsSources } from '#shared/engine/room/settings-schema.ts';
import type { OpenActivity } from '../participation/counting.ts';
import type { StepActivity, Work, Portfolio } from '../../evidence/evidence.ts';
import type { Activity, ActivityDetail } from '../../base/activities.ts';
import type { SeatPlace, Student } from '../../base/people.ts';
import type { OfType } from '../../base/part.ts';
import type { MeetingsContext, MeetingsState, MeetingsEvent, StudentCommand, MeetingsCommand } from '../types.ts';
import type { ClassGameEntry } from '../rooms/types.ts';

/** How something that students answer gets into their marks. Games are marked from their records instead. */
export interface ActivityRules {
  readonly kind: StepActivity;
  /** What the students can take part in at the moment. `participation/counting.ts` says when that counts. */
  open(state: MeetingsState): OpenActivity | null;
  /** The students who have missed it so far, if the instructor says now that it counts. */
  expected(state: MeetingsState): readonly Student[];
  /** Whether a student has begun the activity in this meeting, even if their stored work doesn't show that yet. */
  isBegun?(outline: Outline, state: MeetingsState): boolean;
  /** The events that end the activity when the class leaves the step, in either direction. */
  close(outline: Outline, state: MeetingsState, now: number): readonly MeetingsEvent[];
  /** The portfolio, with the answers that the step keeps in its own state during a sitting. */
  file?(state: MeetingsState): Portfolio;
  /** The possible names of the activity that this command answers. They are used to explain a miss by a late answer. */
  answeredBy(command: StudentCommand): readonly Activity[];
  /** The activity's entry in a student's list of activities. */
  describe(
    protocols: Outlined,
    state: MeetingsState,
    of: { sitting: number; activity: Activity; work: Work },
  ): ActivityDetail;
}

export type SubjectSource = 'best' | 'highlighted';

export interface StepRules<Step> {
  readonly schema: (protocols: SettingsSources) => v.GenericSchema<unknown, Step>;
  /** Null if the students answer nothing at this step. */
  readonly activity: ActivityRules | null;
  slides?(step: Step): number;
  /** What students are sent of the current slide. */
  shown?(step: Step, position: SlidePosition): Pick<StepView, 'slide' | 'rich' | 'briefing'>;
  /** The lesson or settings that the rooms play at this step, so that an agenda's file can include the class's own lessons. */
  plays?(step: Step): { readonly lesson?: string | null; readonly settings?: Named };
  /** Present if the step's traits say that the rooms play games. */
  readonly games?: {
    /** Gets the rooms ready. No game is running. */
    prepare(state: MeetingsState, step: Step, context: MeetingsContext): readonly MeetingsEvent[];
    /** Whether the waiting students are then seated. */
    seats(outline: Outline, state: MeetingsState): boolean;
    /** The place of a student who arrives during the games. Null if they have to wait. */
    latecomer(outline: Outline, state: MeetingsState, student: Student): SeatPlace | null;
    /** What a game that begins in this room is called. */
    label?(state: MeetingsState, room: string): Pick<ClassGameEntry, 'night' | 'battle'> | undefined;
  };
  /** Called just before the class goes to the step at this index. */
  approach?(state: MeetingsState, at: number, context: MeetingsContext): readonly MeetingsEvent[];
  /** Called when the class arrives at the step or returns to it, and when the current step is edited. */
  enter?(state: MeetingsState, step: Step, context: MeetingsContext): readonly MeetingsEvent[];
  /** If the command opens a question at this step, where the host finds it. */
  subject?(state: MeetingsState, command: OfType<MeetingsCommand, 'discuss' | 'open-moment'>): SubjectSource | null;
  /** The step in the next meeting's agenda, or null to leave it out. By default it is repeated. */
  repeat?(step: Step): StoredStep | null;
}

export const stepNotesSchema = v.pipe(v.string(), v.maxLength(AGENDA_LIMITS.notes));

export function stepSchema<const Kind extends string, const Fields extends v.ObjectEntries>(
  kind: Kind,
  fields: Fields,
) {
  return v.strictObject({
    kind: v.literal(kind),
    minutes: v.nullable(v.pipe(number, v.maxValue(AGENDA_LIMITS.minutes))),
    id: v.exactOptional(v.pipe(v.string(), v.regex(/^[\w-]+$/), v.maxLength(AGENDA_LIMITS.id))),
    title: v.exactOptional(v.pipe(v.string(), v.maxLength(AGENDA_LIMITS.title))),
    notes: v.exactOptional(stepNotesSchema),
    ...fields,
  });
}

export const momentSchema = v.strictObject({ session: v.pipe(v.string(), v.maxLength(40)), seq: wholeNumber, seat });

const filled = (most: number) => v.pipe(v.string(), v.maxLength(most), v.regex(/\S/, 'blank'));

export const ownQuestionSchema = (protocols: Outlined): v.GenericSchema<unknown, OwnQuestion> =>
  v.pipe(
    v.strictObject({
      text: filled(QUESTION_LIMITS.text),
      options: v.pipe(
        v.array(filled(QUESTION_LIMITS.option)),
        v.minLength(2),
        v.maxLength(QUESTION_LIMITS.options),
        v.check((options) => new Set(options.map((option) => option.trim())).size === options.length, 'repeated'),
      ),
      answer: wholeNumber,
      rich: v.exactOptional(v.boolean()),
      explanation: v.exactOptional(v.pipe(v.string(), v.maxLength(QUESTION_LIMITS.explanation))),
      concept: v.exactOptional(v.picklist(allConcepts(protocols))),
    }),
    v.forward(
      v.check(({ options, answer }) => answer < options.length, 'answer'),
      ['answer'],
    ),
  );
