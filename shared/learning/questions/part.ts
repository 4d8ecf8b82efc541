/** What a protocol supplies for generated questions. A question is plain JSON without prose: the page puts it into words. */
import type { PlayerView } from '../../engine/game/view.ts';

type AnyPrompt = { readonly form: string };
type AnyOption = { readonly id: string; readonly kind: string };

/** The part of a question that a student may see before answering. A protocol adds its own fields at every level. */
export interface QuestionFront<Concept extends string, Prompt = AnyPrompt, Position = object, Option = AnyOption> {
  readonly concept: Concept;
  readonly prompt: Prompt;
  readonly position: Position;
  /** An id is derived from what the option says, so it does not reveal the key. */
  readonly options: readonly Option[];
}

/** The part of a question that is hidden until the student has answered. */
export interface Solution<Misconception extends string, Reason = { readonly code: string }, Witness = object> {
  /** The id of the one right option. */
  readonly key: string;
  readonly explanation: {
    readonly reason: Reason;
    /** The misconception behind each wrong option, by the option's id. */
    readonly misconceptions: Readonly<Record<string, Misconception>>;
    /** For the key "I can't tell": two games that fit the position. The answer is yes in the first and no in the second. */
    readonly witnesses: readonly [yes: Witness, no: Witness] | null;
  };
}

type Keyed = QuestionFront<string> & Solution<string>;

export interface QuestionGenerator {
  /**
   * Version 1. Answers store only a topic and a seed, so the same arguments must give the same question in every release
   * (ADR 39). Only a topic about the player's own game needs the view.
   */
  readonly generate: (topic: string, seed: string, view?: PlayerView) => Keyed;
  /** For simulated students: works out the id of the right option from what the page is sent, without the key. */
  readonly solve: (question: QuestionFront<string>) => string | undefined;
  /** Version 2 and later. New questions come from the last one. It must cover every topic that needs no view. */
  readonly revisions?: readonly ((topic: string, seed: string) => Keyed)[];
  /** Whether a question of a revision may stand at this place in a ticket or homework. If not, another seed is tried. */
  readonly suits?: (question: Keyed, slot: QuizSlot) => boolean;
}

export interface QuizSlot {
  /** The quiz belongs to the class's first meeting on the protocol. */
  readonly isIntroductory: boolean;
  /** It is the first question on its concept, or begins a run of right answers on it. */
  readonly opensConcept: boolean;
}
