/** The steps and commands of a class that is run in rounds. */
import type { StoredStep } from '../../class/model/agenda.ts';

/** Each kind's scene on the projector. `result`: the poll's answers and the ground truth. */
export const SCENE_BY_OLD_KIND = {
  arrive: 'code',
  brief: 'brief',
  'warm-up': 'warm-up',
  missions: 'missions',
  discuss: 'discuss',
  ticket: 'ticket',
  end: 'end',
  sit: 'seats',
  play: 'game',
  ask: 'result',
  'look-back': 'replay',
} as const;

export type OldStepKind = keyof typeof SCENE_BY_OLD_KIND;
export const OLD_STEP_KINDS = Object.keys(SCENE_BY_OLD_KIND) as readonly OldStepKind[];

export const WALL_SCENES = [...Object.values(SCENE_BY_OLD_KIND), 'question', 'rooms'] as const;
export type WallScene = (typeof WALL_SCENES)[number];

export interface OldStep {
  readonly kind: OldStepKind;
  readonly minutes: number | null;
  readonly lesson?: string | null;
}

/** During a kind of step that it doesn't know, an older client waits as it does while students arrive. */
export function oldKind(step: StoredStep | undefined): OldStepKind {
  if (step?.kind === 'battles') return 'play';
  return OLD_STEP_KINDS.find((kind) => kind === step?.kind) ?? 'arrive';
}

export function oldStep(step: StoredStep): OldStep {
  return { kind: oldKind(step), minutes: step.minutes, ...('lesson' in step && { lesson: step.lesson }) };
}

/** A `missions` step plays the campaign only with `campaign`, because older clients expect the ladder of missions. */
export interface OldGo {
  readonly type: 'step';
  readonly from: number;
  readonly to: number;
  readonly campaign?: true;
}

export type RoundsCommand =
  | OldGo
  /** With a `protocol`, the meeting also changes to that protocol. */
  | { readonly type: 'plan'; readonly steps: readonly OldStep[]; readonly protocol?: string }
  | { readonly type: 'next-round'; readonly rotate: boolean }
  /** Pauses the games of these rooms, and asks everyone in them. */
  | { readonly type: 'freeze'; readonly rooms: readonly string[] }
  | { readonly type: 'show' }
  | { readonly type: 'thaw' }
  | { readonly type: 'hold-wall'; readonly scene: WallScene | null };
