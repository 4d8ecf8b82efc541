/** Every kind of step. To add one, write its module and list it here; the compiler then asks for its views. */
import * as v from 'valibot';
import { PLAN_LIMITS, stepId, type StoredStep } from '../plan.ts';
import { brief } from './brief.ts';
import { discuss } from './discuss.ts';
import { missions } from './missions.ts';
import { play } from './play.ts';
import { slides } from './slides.ts';
import { stepSchema, type StepBase, type StepRules } from './step-rules.ts';
import { ticket } from './ticket.ts';
import { vote } from './vote.ts';
import { warmUp } from './warm-up.ts';

/** A kind that only shows something, and so has no state or commands. */
const plain = <Kind extends string>(kind: Kind): StepRules<StepBase<Kind>> => ({
  schema: stepSchema(kind, {}) as v.GenericSchema<unknown, StepBase<Kind>>,
});

const STEP_RULES = {
  arrive: plain('arrive'),
  brief,
  slides,
  'warm-up': warmUp,
  missions,
  play,
  discuss,
  vote,
  ticket,
  // Its first slide lets students finish the ticket, and its second shows the key points regardless.
  end: { ...plain('end'), slides: () => 2 },
} as const;

export type StepKind = keyof typeof STEP_RULES;
export type Step = v.InferOutput<(typeof STEP_RULES)[StepKind]['schema']>;

export const STEP_KINDS = Object.keys(STEP_RULES) as readonly StepKind[];

/** A retired kind has no rules. */
export function rulesOf(step: StoredStep | undefined): Partial<StepRules<StoredStep>> {
  const kind = STEP_KINDS.find((one) => one === step?.kind);
  return kind === undefined ? {} : STEP_RULES[kind];
}

const knownKind = v.looseObject({ kind: v.picklist(STEP_KINDS) });

export const STEP_SCHEMA = v.lazy((input) => rulesOf(input as Step).schema ?? knownKind) as v.GenericSchema<
  unknown,
  Step
>;

/** A whole plan, in a request or in a file. */
export const planSteps = v.pipe(
  v.array(STEP_SCHEMA),
  v.minLength(1),
  v.maxLength(PLAN_LIMITS.steps),
  v.check((steps) => new Set(steps.map((_, at) => stepId({ steps, at }))).size === steps.length, 'ids'),
  v.check((steps) => JSON.stringify(steps).length <= PLAN_LIMITS.size, 'size'),
);
