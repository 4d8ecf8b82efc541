/** A lesson about Paxos, in the file format that instructors may write. */
import type * as Common from '#shared/learning/lessons/lesson.ts';
import type { Proposer } from '#shared/engine/game/seats.ts';
import type { Scene } from '../play/scene/scene.ts';
import type { RuleId } from '../rules.ts';
import type { PaxosSettings } from '../settings.ts';

/** A lesson whose steps end on conditions. */
export interface SceneLesson extends Lesson {
  readonly format: typeof Common.LESSON_FORMAT;
  readonly scene: Scene;
  /** Older lesson files have it. It has no effect, because every move is made by hand. */
  readonly routine?: (typeof ROUTINES)[number];
  /** This officer is secretly told to propose its own time, whatever the promises report. */
  readonly saboteur?: { readonly seat: Proposer; readonly rule: (typeof SABOTAGE_RULES)[number] };
}

export const ROUTINES = ['by-hand', 'quick'] as const;
export const SABOTAGE_RULES = ['O3', 'O4'] as const;

/** What every version of the format has. */
export interface Lesson extends Omit<Common.Lesson, 'protocol' | 'scene' | 'questions'>, PaxosSettings {
  readonly scene?: Scene;
  readonly decisions?: readonly KeyDecision[];
  readonly goals: readonly Goal[];
  readonly expect: Expectation;
}

export const DECISION_ACTS = ['prepare', 'accept', 'claim', 'answer-prepare', 'answer-accept'] as const;
export type DecisionAct = (typeof DECISION_ACTS)[number];

/** `n` is a ballot number. */
export interface KeyDecision extends Common.KeyDecision {
  readonly act: DecisionAct;
}

export type Goal =
  | { readonly kind: Outcome | 'clean' | 'decide' | 'answer' }
  | { readonly kind: 'break'; readonly rule: RuleId }
  | Common.ProtocolGoal;

export const OUTCOMES = ['consensus', 'undecided', 'broken'] as const;
export type Outcome = (typeof OUTCOMES)[number];

export interface Expectation extends Common.Expectation {
  readonly outcome: readonly Outcome[];
  readonly breaks?: readonly RuleId[];
}
