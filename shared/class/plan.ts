/** The plan of a class: its steps, one after the other, and what the projector shows at each. */

export type StepKind = 'arrive' | 'sit' | 'play' | 'ask' | 'look-back' | 'end';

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
export const WALL_SCENES = ['code', 'seats', 'game', 'question', 'result', 'replay', 'end', 'rooms'] as const;
export type WallScene = (typeof WALL_SCENES)[number];

export interface Plan {
  readonly steps: readonly PlanStep[];
  /** The index of the current step in `steps`. */
  readonly at: number;
  /** When the current step began, in milliseconds since 1970. Null until the first step is taken. */
  readonly since: number | null;
  /** The round that is played at this step. */
  readonly round: number;
  /** The scene that the instructor holds on the wall until the next step. Null: the step's default scene. */
  readonly held: WallScene | null;
}

/** The limits on the number of steps and on the length of one step. */
export const MOST_STEPS = 40;
export const MOST_MINUTES = 180;

const step = (kind: StepKind, minutes: number | null, lesson?: string | null): PlanStep =>
  lesson === undefined ? { kind, minutes } : { kind, minutes, lesson };

/**
 * Plans by class length in minutes. `free` has no time limits, and the rooms keep their settings. In each game, all six
 * players of a room have something to do from the start.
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

/** Whether this step goes from a look-back or the end to a game. Running games then end without last orders. */
export function endsGames({ steps, at }: Plan, from: number, to: number): boolean {
  const kind = steps[at]?.kind;
  return at === from && steps[to]?.kind === 'play' && (kind === 'look-back' || kind === 'end');
}

/** The first play step at or after `from`. Null if no game follows. */
export function nextGame({ steps }: Plan, from: number): PlanStep | null {
  return steps.slice(from).find(({ kind }) => kind === 'play') ?? null;
}
