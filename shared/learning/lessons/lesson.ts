/** A lesson teaches one idea in 3 to 8 minutes. It is plain data, and its protocol adds settings and turns to this format. */
import type { Setting } from '../../engine/game/header.ts';
import { CALM_VALLEY } from '../../engine/game/network.ts';
import type { Scene, Text } from '../../engine/game/scene/scene.ts';
import type { Seat } from '../../engine/game/seats.ts';
import type { RuleId } from '../../engine/game/verdict.ts';
import type { CommonSettings, PlotSetting } from '../../engine/room/settings.ts';

export type { Text };

export const LESSON_FORMAT = 'three-armies.lesson/2';

/** A lesson has every setting of a room, and adds what people read, do and answer. */
export interface Lesson extends Setting, Omit<CommonSettings, PlotSetting | 'night'> {
  readonly format: string;
  /** Letters, digits and hyphens. Unique among the built-in lessons, or among one collection of custom lessons. */
  readonly id: string;
  readonly title: Text;
  readonly idea: Text;
  readonly minutes: number;
  /** The paragraphs of the story before the game, and after it. */
  readonly before: readonly Text[];
  readonly after: readonly Text[];
  /** The ending's headline if the player reaches every goal. For lessons that are not meant to end in a plain victory. */
  readonly headline?: Text;
  /** Which roles a single player may choose, the best one first. `red` is the commander of the red army. */
  readonly seats: readonly (Seat | 'red')[];
  /** The game time at which dawn is called automatically, in milliseconds. Null: dawn is only called by hand. */
  readonly night: number | null;
  /** The plot. Only a version-1 lesson has none. */
  readonly scene?: Scene;
  /** A version-1 lesson's fixed questions, which its protocol asks and marks. */
  readonly questions?: readonly object[];
  /** Missing in lessons that were written before this field existed. */
  readonly decisions?: readonly KeyDecision[];
  readonly goals: readonly Goal[];
  readonly cards: readonly DebriefCard[];
  readonly expect: Expectation;
}

/** What most built-in lessons have in common. A round trip takes two seconds at most, so a solo player never waits long. */
export const LESSON_BASICS = {
  format: LESSON_FORMAT,
  armies: 3,
  level: 'coached',
  valley: { ...CALM_VALLEY, walk: [700, 1000] },
  pace: [600, 1200],
  dawn: 30_000,
  night: null,
} as const satisfies Partial<Lesson>;

/** The fields that a built-in lesson's file must give: those not in its outline or the defaults. It may also override defaults. */
export type LessonSource<L extends Lesson, Defaults> = Omit<L, keyof Defaults | 'id' | 'title' | 'minutes'> &
  Partial<L>;

export const text = (en: string, zh: string): Text => ({ en, zh });

/**
 * The moves that a player decides without help: those of this kind, with a number of `n` or higher if they have one.
 * In a version-1 lesson, only the first of them is marked.
 */
export interface KeyDecision {
  readonly by: Seat;
  /** One of the protocol's kinds of decision. */
  readonly act: string;
  readonly n?: number;
}

/** A goal for the player. "Own" refers to the player's seat. */
export type Goal = CommonGoal | ProtocolGoal;

type CommonGoal =
  /** The verdict has this outcome. */
  | { readonly kind: 'consensus' | 'committed' | 'blocked' | 'undecided' | 'broken' }
  /** The armies did not split. */
  | { readonly kind: 'unbroken' }
  /** No unsafe violation of one's own. */
  | { readonly kind: 'clean' }
  | { readonly kind: 'decide' }
  /** The player answered every question correctly. In a version-1 lesson, only the last one counts. */
  | { readonly kind: 'answer' }
  /** This rule was broken, by one's own seat. */
  | { readonly kind: 'break'; readonly rule: RuleId };

/** The goals that depend on a protocol's own part of the verdict. */
export type ProtocolGoal =
  | { readonly kind: 'victory' }
  /** One's own seat knows the chosen time by its own evidence. */
  | { readonly kind: 'know' }
  | { readonly kind: 'chosen'; readonly value: string }
  /** No time was chosen in the first `for` milliseconds, and at most `budget` messengers were stopped in them. */
  | { readonly kind: 'delay'; readonly for: number; readonly budget?: number };

/** Shown in the debrief: a sentence to remember, and the rule or definition behind it. */
export interface DebriefCard {
  readonly cites: Citation;
  readonly text: Text;
}

export const card = (cites: Citation, en: string, zh: string): DebriefCard => ({ cites, text: text(en, zh) });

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
export const COMMIT_DEFINITIONS = ['coordinator', 'participant', 'in-doubt', 'blocking'] as const;
export type Definition = (typeof DEFINITIONS)[number] | (typeof COMMIT_DEFINITIONS)[number];
export type Citation = (RuleId & {}) | Definition;

/** The judge's expected verdict when bots play all seats. */
export interface Expectation {
  /** Any one of these. */
  readonly outcome: readonly string[];
  /** The chosen values, in any order. If omitted, any values will do. */
  readonly chosen?: readonly string[];
  /** Exactly the rules that are broken. If omitted, no rule may be broken. */
  readonly breaks?: readonly RuleId[];
}

/** The lesson without help, as homework. */
export const examOf = (lesson: Lesson): Lesson => ({ ...lesson, level: 'exam' });
