import type { Component } from 'svelte';
import type { Seat } from '../../shared/game/seats.ts';
import type { Misconception } from '../../shared/questions/concepts.ts';
import type { PosedQuestion, Question } from '../../shared/questions/question.ts';

/** How a protocol shows its generated questions. It is the page's `questions` part. */
export interface Presenter<Posed extends PosedQuestion = PosedQuestion, Keyed = Question, Belief = Misconception> {
  readonly PositionView: Component<{ question: Posed }>;
  /** Shown only for a question that has witnesses. */
  readonly WitnessGames: Component<{ question: Keyed }>;
  readonly questionWords: (question: Posed) => string;
  readonly optionWords: (question: Posed, option: Posed['options'][number]) => string;
  readonly explanationWords: (question: Keyed) => string;
  readonly misconceptionWords: (misconception: Belief) => string;
}

/** A row of `PositionRows`. */
export type Row =
  | { readonly look: 'received' | 'burnt'; readonly from: Seat; readonly text: string }
  | { readonly look: 'notebook' | 'sent' | 'raid'; readonly label: string; readonly text: string };
