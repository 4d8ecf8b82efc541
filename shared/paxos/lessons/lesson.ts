/** A lesson about Paxos, in the file format that instructors may write. */
import type * as Common from '../../lessons/lesson.ts';
import type { Proposer } from '../../game/seats.ts';
import type { Scene } from '../play/scene/scene.ts';
import type { LetterEvent, Stage } from '../play/script.ts';
import type { RuleId } from '../rules.ts';
import type { RuleSettings } from '../settings.ts';

/** The format of earlier releases. Such lessons still play as they did. */
export const SCRIPT_FORMAT = 'three-armies.lesson/1';

export type Lesson = SceneLesson | ScriptLesson;

/** A lesson whose steps end on conditions. */
export interface SceneLesson extends LessonBase {
  readonly format: typeof Common.LESSON_FORMAT;
  readonly scene: Scene;
  /** Older lesson files have it. It has no effect, because every move is made by hand. */
  readonly routine?: (typeof ROUTINES)[number];
  /** This officer is secretly told to propose its own time, whatever the promises report. */
  readonly saboteur?: { readonly seat: Proposer; readonly rule: (typeof SABOTAGE)[number] };
}

export const ROUTINES = ['by-hand', 'quick'] as const;
export const SABOTAGE = ['O3', 'O4'] as const;

/** A lesson in which each seat follows a script of exact moves. */
export interface ScriptLesson extends LessonBase {
  readonly format: typeof SCRIPT_FORMAT;
  readonly stage: Stage;
  readonly questions: readonly Question[];
}

export interface LessonBase extends Omit<Common.Lesson, 'protocol' | 'scene' | 'questions'>, RuleSettings {
  /** The time that each officer wishes for, army 1 first. */
  readonly wishes: readonly string[];
  readonly decisions?: readonly Decision[];
  readonly goals: readonly Goal[];
  readonly expect: Expectation;
}

/** A version-1 lesson's question about the game, asked during a pause. See `ASKS`. `at` is a moment that the player can see. */
export interface Question {
  readonly at: LetterEvent;
  readonly ask: Ask;
}

/** Is a time chosen? Could another one still be? Who knows it? Does this player know it? Are both armies sure? */
export const ASKS = ['chosen', 'open', 'known', 'you-know', 'sure'] as const;
export type Ask = (typeof ASKS)[number];

export const DECISION_ACTS = ['prepare', 'accept', 'claim', 'answer-prepare', 'answer-accept'] as const;
export type DecisionAct = (typeof DECISION_ACTS)[number];

/** `n` is a ballot number. */
export interface Decision extends Common.Decision {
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
