/** A lesson teaches one idea in 3 to 8 minutes. It is plain data, in a file format that instructors may write. */
import type { Scene } from '../paxos/play/scene/scene.ts';
import type { Text } from '../game/scene/scene.ts';
import type { LetterEvent, Stage } from '../paxos/play/script.ts';
import type { RuleId } from '../paxos/rules.ts';
import type { Proposer, Seat } from '../game/seats.ts';
import type { RoomSettings } from '../paxos/room/settings.ts';

export type { Text };

export const LESSON_FORMAT = 'three-armies.lesson/2';
/** The format of earlier releases. Such lessons still play as they did. */
export const SCRIPT_FORMAT = 'three-armies.lesson/1';

export type Lesson = SceneLesson | ScriptLesson;

/** A lesson whose steps end on conditions. */
export interface SceneLesson extends LessonBase {
  readonly format: typeof LESSON_FORMAT;
  readonly scene: Scene;
  /**
   * Opening letters, and the closing claim, announcement and order. `by-hand`: the player does each until they have
   * shown that they can. `quick`: letters open by themselves, and the closing moves take one press.
   */
  readonly routine: (typeof ROUTINES)[number];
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

/** A lesson has every setting of a room, and adds what people read, do and answer. */
export interface LessonBase extends Omit<
  RoomSettings,
  'protocol' | 'lesson' | 'mission' | 'night' | 'scene' | 'stage'
> {
  /** Letters, digits and hyphens. Unique among the built-in lessons, or among one collection of custom lessons. */
  readonly id: string;
  readonly title: Text;
  /** The one idea, as a sentence. */
  readonly idea: Text;
  readonly minutes: number;
  /** The story before the game, and after it: paragraphs. */
  readonly before: readonly Text[];
  readonly after: readonly Text[];
  /** The ending's headline if the player reaches every goal. For lessons that are not meant to end in a plain victory. */
  readonly headline?: Text;
  /** Which roles a single player may choose, the best one first. `red` is the commander of the red army. */
  readonly seats: readonly (Seat | 'red')[];
  /** The game time at which dawn is called automatically, in milliseconds. Null: dawn is only called by hand. */
  readonly night: number | null;
  /** Missing in lessons that were written before this field existed. */
  readonly decisions?: readonly Decision[];
  readonly goals: readonly Goal[];
  readonly cards: readonly Card[];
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

/**
 * The moves that a player decides without help: those of this kind with ballot number `n` (default 1) or higher. In a
 * version-1 lesson, only the first of them is marked.
 */
export interface Decision {
  readonly by: Seat;
  readonly act: DecisionAct;
  readonly n?: number;
}

/** A goal for the player. "Own" refers to the player's seat. */
export type Goal =
  | { readonly kind: 'consensus' | 'undecided' | 'broken' | 'victory' }
  /** No unsafe violation of one's own. */
  | { readonly kind: 'clean' }
  /** One's own decisions were right at the first choice. */
  | { readonly kind: 'decide' }
  /** The player answered every question correctly. In a version-1 lesson, only the last one counts. */
  | { readonly kind: 'answer' }
  /** One's own seat knows the chosen time by its own evidence. */
  | { readonly kind: 'know' }
  | { readonly kind: 'chosen'; readonly value: string }
  /** This rule was broken, by one's own seat. */
  | { readonly kind: 'break'; readonly rule: RuleId }
  /** No time was chosen in the first `for` milliseconds, and at most `budget` messengers were stopped in them. */
  | { readonly kind: 'delay'; readonly for: number; readonly budget?: number };

/** Shown in the debrief: a sentence to remember, and the rule or definition of SPEC.md behind it. */
export interface Card {
  readonly cites: Citation;
  readonly text: Text;
}

export const DEFINITIONS = [
  'quorum',
  'chosen',
  'agreement',
  'evidence',
  'knows',
  'told',
  'duty',
  'battle',
  'blame',
  'choosable',
] as const;
export type Definition = (typeof DEFINITIONS)[number];
export type Citation = RuleId | Definition;

export const OUTCOMES = ['consensus', 'undecided', 'broken'] as const;
export type Outcome = (typeof OUTCOMES)[number];

/** The judge's expected verdict when bots play all seats. */
export interface Expectation {
  /** Any one of these. */
  readonly outcome: readonly Outcome[];
  /** The times that are chosen, in any order; left out: any. */
  readonly chosen?: readonly string[];
  /** The rules that are broken, all of them and no others; left out: none. */
  readonly breaks?: readonly RuleId[];
}
