/** The plan of a class: its steps, one after the other, and what the projector shows at each. */
import { OUTLINES, protocolIdOf, type Named } from '../protocols.ts';

/** The steps of a prepared plan, in their usual order, and then those that run a single game in every room. */
export const STEP_KINDS = [
  'arrive',
  'brief',
  'warm-up',
  'missions',
  'discuss',
  'ticket',
  'end',
  'sit',
  'play',
  'ask',
  'look-back',
] as const;
export type StepKind = (typeof STEP_KINDS)[number];

/** The slides of a `brief` step. Every protocol's briefing follows this outline. */
export const SLIDES = ['problem', 'roles', 'phase-1', 'phase-2', 'failure', 'purpose'] as const;
export type Slide = (typeof SLIDES)[number];

export interface PlanStep {
  readonly kind: StepKind;
  /** Null: no time limit. */
  readonly minutes: number | null;
  /**
   * The id of the lesson to play, either the class's own or built-in. Null: a guided game without a story, in which
   * everybody plays from the start. Omitted: the rooms keep their settings.
   */
  readonly lesson?: string | null;
}

/** The projector's scenes. `result`: the answers and the ground truth. `rooms`: all games with their outcomes. */
export const WALL_SCENES = [
  'code',
  'seats',
  'game',
  'question',
  'result',
  'replay',
  'end',
  'rooms',
  'brief',
  'warm-up',
  'missions',
  'discuss',
  'ticket',
] as const;
export type WallScene = (typeof WALL_SCENES)[number];

export interface Plan {
  readonly steps: readonly PlanStep[];
  /** The index of the current step in `steps`. */
  readonly at: number;
  /** The index in `SLIDES` of the slide shown. Only a `brief` step uses it. */
  readonly slide: number;
  /** When the current step began, in milliseconds since 1970. Null until the first step is taken. */
  readonly since: number | null;
  /** The round that is played at this step. */
  readonly round: number;
  /** The scene that the instructor holds on the wall until the next step. Null: the step's default scene. */
  readonly held: WallScene | null;
  /** The missions of this step are the nights of a campaign. */
  readonly campaign?: true;
}

/** The limits on the number of steps and on the length of one step. */
export const MOST_STEPS = 40;
export const MOST_MINUTES = 180;

const step = (kind: StepKind, minutes: number | null, lesson?: string | null): PlanStep =>
  lesson === undefined ? { kind, minutes } : { kind, minutes, lesson };

/**
 * The prepared plans, by class length in minutes. `free` has no time limits, and plays single games with the rooms'
 * own settings.
 */
export const PLANS = {
  20: [
    step('arrive', 1),
    step('brief', 3),
    step('warm-up', 2),
    step('missions', 7),
    step('discuss', 3),
    step('ticket', 3),
    step('end', 1),
  ],
  50: [
    step('arrive', 3),
    step('brief', 7),
    step('warm-up', 5),
    step('missions', 18),
    step('discuss', 8),
    step('ticket', 6),
    step('end', 3),
  ],
  90: [
    step('arrive', 4),
    step('brief', 10),
    step('warm-up', 10),
    step('missions', 18),
    step('discuss', 10),
    step('missions', 16),
    step('discuss', 9),
    step('ticket', 8),
    step('end', 5),
  ],
  free: [
    step('arrive', null),
    step('sit', null),
    ...[1, 2, 3].flatMap(() => [step('play', null), step('discuss', null)]),
    step('ticket', null),
    step('end', null),
  ],
} as const satisfies Readonly<Record<string, readonly PlanStep[]>>;

/** The lengths of the plans that are prepared for this protocol, shortest first. */
export function preparedLengths(named: Named): readonly Exclude<keyof typeof PLANS, 'free'>[] {
  return OUTLINES.find(({ id }) => id === protocolIdOf(named))?.classLengths ?? [];
}

/** The plan of a class that has set none. Stored logs and programs refer to these steps by index, so they never change. */
export const FIRST_PLAN: Plan = {
  steps: [
    step('arrive', 4),
    step('sit', 2),
    step('play', 10, null),
    step('ask', 3),
    step('look-back', 7),
    step('play', 9, 'all-at-once'),
    step('ask', 3),
    step('look-back', 8),
    step('end', 4),
  ],
  at: 0,
  slide: 0,
  since: null,
  round: 1,
  held: null,
};

/** Whether the rooms play during this step. */
export function isPlayStep(kind: StepKind | undefined): boolean {
  return kind === 'play' || kind === 'missions';
}

/** Whether this step calls last orders in the games that are still running. */
export function isAfterPlay(kind: StepKind | undefined): boolean {
  return kind === 'look-back' || kind === 'discuss' || kind === 'ticket' || kind === 'end';
}

const SCENES: Readonly<Record<StepKind, WallScene>> = {
  arrive: 'code',
  brief: 'brief',
  'warm-up': 'warm-up',
  missions: 'missions',
  discuss: 'discuss',
  ticket: 'ticket',
  sit: 'seats',
  play: 'game',
  ask: 'result',
  'look-back': 'replay',
  end: 'end',
};

/** The state of the class's last question. */
interface AskStage {
  readonly on: boolean;
  readonly closed: boolean;
  readonly shown: boolean;
}

/** The wall's scene. It never reveals the answer to the last question before the ground truth is shown. */
export function sceneOf({ steps, at, held }: Plan, ask: AskStage | null): WallScene {
  if (ask?.on === true) return ask.shown ? 'result' : ask.closed ? 'game' : 'question';
  const kind = steps[at]?.kind;
  const scene = held ?? (kind === undefined ? 'code' : SCENES[kind]);
  return scene === 'result' && ask?.shown !== true ? 'game' : scene;
}

/** A presented replay overrides every scene except a question. */
export function sceneShown(planned: WallScene, isPresented: boolean): WallScene {
  return isPresented && planned !== 'question' ? 'replay' : planned;
}

/** Whether this step goes back to playing, or enters or leaves missions. Games that are still running then end without last orders. */
export function endsGames({ steps, at }: Plan, from: number, to: number): boolean {
  const [before, after] = [steps[at]?.kind, steps[to]?.kind];
  if (at !== from || after === undefined) return false;
  return (before === 'missions') !== (after === 'missions') || (isPlayStep(after) && isAfterPlay(before));
}

/** The first play step at or after `from`. Null if no game follows. */
export function nextGame({ steps }: Plan, from: number): PlanStep | null {
  return steps.slice(from).find(({ kind }) => kind === 'play') ?? null;
}
