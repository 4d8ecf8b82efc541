/** The rules of every kind of step. To add a kind, list it in `MeetingStep`; the compiler then asks for its traits, rules and views. */
import * as v from 'valibot';
import { checkFields, firstRepeat } from '#shared/engine/game/schemas.ts';
import { hasSeats, type Outline } from '#shared/engine/game/outline.ts';
import { classPuzzlesOf } from '#shared/learning/puzzles/puzzles.ts';
import { conceptsOf } from '#shared/learning/questions/concepts.ts';
import {
  AGENDA_LIMITS,
  namedConcept,
  stepId,
  agendaStepAt,
  gamesAt,
  type MeetingStep,
  type StepKind,
  type StepOf,
  type StoredStep,
} from '../agenda/agenda.ts';
import { briefStepRules } from './brief.ts';
import { missionsStepRules, missionsPart } from './nights.ts';
import { play } from './play.ts';
import { slidesStepRules } from './slides.ts';
import { stepSchema, type ActivityRules, type StepRules } from './step-rules.ts';
import { endStepRules, ticketStepRules, ticketPart } from './ticket.ts';
import { discussStepRules, discussionPart, voteStepRules } from './vote.ts';
import { warmUpStepRules, warmUpPart } from './warm-up.ts';
import type { SettingsSources } from '#shared/engine/room/settings-schema.ts';
import { countingStatusOf, type CountingStatus, type OpenActivity } from '../participation/counting.ts';
import type { Portfolio } from '../../evidence/evidence.ts';
import { battlesStepRules, battlesPart } from './battles.ts';
import type { MeetingsState } from '../types.ts';
import type { Student, SeatPlace } from '../../base/people.ts';

const STEP_RULES: { readonly [Kind in StepKind]: StepRules<StepOf<Kind>> } = {
  arrive: { schema: () => stepSchema('arrive', {}), activity: null },
  brief: briefStepRules,
  slides: slidesStepRules,
  'warm-up': warmUpStepRules,
  battles: battlesStepRules,
  missions: missionsStepRules,
  play,
  discuss: discussStepRules,
  vote: voteStepRules,
  ticket: ticketStepRules,
  end: endStepRules,
};

export const STEP_PARTS = [warmUpPart, battlesPart, missionsPart, discussionPart, ticketPart];

export const STEP_KINDS = Object.keys(STEP_RULES) as readonly StepKind[];

/** A retired kind has no rules. */
export function rulesOf(step: StoredStep | undefined): Partial<StepRules<StoredStep>> {
  const kind = STEP_KINDS.find((one) => one === step?.kind);
  return kind === undefined ? {} : STEP_RULES[kind];
}

export const ACTIVITY_RULES: readonly ActivityRules[] = STEP_KINDS.flatMap((kind) => STEP_RULES[kind].activity ?? []);

export function openActivity(state: MeetingsState): OpenActivity | null {
  return rulesOf(state.plan.steps[state.plan.at]).activity?.open(state) ?? null;
}

/** If the rooms are playing, their step finds a place for a student who arrives. */
export function placeForLatecomer(outline: Outline, state: MeetingsState, student: Student): SeatPlace | null {
  const { plan } = state;
  return rulesOf(agendaStepAt(plan, gamesAt(plan))).games?.latecomer(outline, state, student) ?? null;
}

/** The students' work, including the current sitting's work that is still kept in the steps' own state. */
export const fullPortfolio = (state: MeetingsState): Portfolio =>
  ACTIVITY_RULES.reduce((portfolio, rules) => rules.file?.({ ...state, portfolio }) ?? portfolio, state.portfolio);

export const countingAt = (state: MeetingsState, now: number): CountingStatus | null =>
  countingStatusOf(state, openActivity(state), now);

export function hasOtherConcept(outline: Outline, step: StoredStep): boolean {
  const concept = namedConcept(step);
  return concept !== undefined && !conceptsOf(outline).includes(concept);
}

export function stepRefusal(
  outline: Outline,
  step: StoredStep,
): 'no-rooms' | 'no-battles' | 'other-puzzle' | 'other-concept' | undefined {
  if (rulesOf(step).games !== undefined && !hasSeats(outline)) return 'no-rooms';
  if (step.kind === 'battles' && !outline.hasCunning) return 'no-battles';
  if (hasOtherConcept(outline, step)) return 'other-concept';
  return 'puzzle' in step && !classPuzzlesOf(outline).includes(step.puzzle) ? 'other-puzzle' : undefined;
}

export const firstStepRefusal = (outline: Outline, steps: readonly StoredStep[]): ReturnType<typeof stepRefusal> =>
  steps.map((step) => stepRefusal(outline, step)).find(Boolean);

const knownKind = v.looseObject({ kind: v.picklist(STEP_KINDS) });

/** The schema of a whole agenda, in a request or in a file. */
export function agendaSchema(protocols: SettingsSources) {
  const schemas = new Map<unknown, v.GenericSchema>(
    STEP_KINDS.map((kind) => [kind, STEP_RULES[kind].schema(protocols)]),
  );
  const step = v.lazy((input) => schemas.get((input as Partial<MeetingStep> | null | undefined)?.kind) ?? knownKind);
  return v.pipe(
    v.array(step as v.GenericSchema<unknown, MeetingStep>),
    v.minLength(1),
    v.maxLength(AGENDA_LIMITS.steps),
    checkFields((steps) =>
      firstRepeat(
        steps.map((_, at) => stepId({ steps, at })),
        'id',
      ),
    ),
    v.check((steps) => JSON.stringify(steps).length <= AGENDA_LIMITS.size, 'size'),
  );
}
