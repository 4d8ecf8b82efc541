/** The plan of a class: its steps, one after the other, and what the projector shows at each. */

export type StepKind = 'arrive' | 'sit' | 'play' | 'ask' | 'look-back' | 'end';

export interface PlanStep {
  readonly kind: StepKind;
  /** Null: as long as it takes. */
  readonly minutes: number | null;
  /**
   * What is played: the id of a lesson of the class, or of the game. Null: no story, everybody plays from the first moment
   * and is guided. Left out: what the rooms are set to.
   */
  readonly lesson?: string | null;
}

/** What a projector shows. `result`: what was answered, and what was true; `rooms`: all games with their outcomes. */
export const WALL_SCENES = ['code', 'seats', 'game', 'question', 'result', 'replay', 'end', 'rooms'] as const;
export type WallScene = (typeof WALL_SCENES)[number];

export interface Plan {
  readonly steps: readonly PlanStep[];
  /** Where the class is: a place in `steps`. */
  readonly at: number;
  /** Since when, in milliseconds since 1970; null until the first step is taken. */
  readonly since: number | null;
  /** The round that is played at this step. */
  readonly round: number;
  /** What the instructor holds on the wall until the next step; null: what belongs to the step. */
  readonly held: WallScene | null;
}

/** More steps, or longer ones, are no plan for a class. */
export const MOST_STEPS = 40;
export const MOST_MINUTES = 180;

const step = (kind: StepKind, minutes: number | null, lesson?: string | null): PlanStep =>
  lesson === undefined ? { kind, minutes } : { kind, minutes, lesson };

/**
 * By how long the class lasts, in minutes; `free`: nobody looks at the clock, and the rooms play what they are set to. In
 * each game all six of a room have something to do from the beginning.
 */
export const PLANS = {
  20: [step('arrive', 3), step('sit', 1), step('play', 8, null), step('ask', 2), step('look-back', 4), step('end', 2)],
  50: [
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
  90: [
    step('arrive', 5),
    step('sit', 2),
    step('play', 9, null),
    step('ask', 3),
    step('look-back', 7),
    step('play', 12, 'all-at-once'),
    step('ask', 3),
    step('look-back', 10),
    step('play', 10, 'saboteur'),
    step('ask', 3),
    step('look-back', 10),
    step('play', 8, null),
    step('look-back', 4),
    step('end', 4),
  ],
  free: [
    step('arrive', null),
    step('sit', null),
    ...[1, 2, 3].flatMap(() => [step('play', null), step('ask', null), step('look-back', null)]),
    step('end', null),
  ],
} as const satisfies Readonly<Record<string, readonly PlanStep[]>>;

export const FIRST_PLAN: Plan = { steps: PLANS[50], at: 0, since: null, round: 1, held: null };

const SCENES: Readonly<Record<StepKind, WallScene>> = {
  arrive: 'code',
  sit: 'seats',
  play: 'game',
  ask: 'result',
  'look-back': 'replay',
  end: 'end',
};

/** How far the class is with its last question. */
interface AskStage {
  readonly on: boolean;
  readonly closed: boolean;
  readonly shown: boolean;
}

/** What the wall shows. Nothing on it answers the last question before the class is shown what was true. */
export function sceneOf({ steps, at, held }: Plan, ask: AskStage | null): WallScene {
  if (ask?.on === true) return ask.shown ? 'result' : ask.closed ? 'game' : 'question';
  const kind = steps[at]?.kind;
  const scene = held ?? (kind === undefined ? 'code' : SCENES[kind]);
  return scene === 'result' && ask?.shown !== true ? 'game' : scene;
}

/** A game that is led goes before all but a question. */
export function sceneShown(planned: WallScene, isPresented: boolean): WallScene {
  return isPresented && planned !== 'question' ? 'replay' : planned;
}

/** From looking back to the next game: nobody waits for last orders any more. */
export function endsGames({ steps, at }: Plan, from: number, to: number): boolean {
  const kind = steps[at]?.kind;
  return at === from && steps[to]?.kind === 'play' && (kind === 'look-back' || kind === 'end');
}

/** The step that is played next, this one included; null where no game follows. */
export function nextGame({ steps }: Plan, from: number): PlanStep | null {
  return steps.slice(from).find(({ kind }) => kind === 'play') ?? null;
}
