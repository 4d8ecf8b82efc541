import type { Component, Snippet } from 'svelte';
import type { WholeTable } from '#shared/class/evidence/teaching.ts';
import type { PlayerSnapshot, MoveSource } from '#shared/class/evidence/evidence.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { Misconception } from '#shared/learning/questions/concepts.ts';
import type { PosedQuestion, Question } from '#shared/learning/questions/question.ts';
import type { Line } from '../../ui/board/Notebook.svelte';
import type { LetterFace } from '../../ui/words/protocol-words.ts';

export interface Presenter<Posed extends PosedQuestion = PosedQuestion, Keyed = Question, Belief = Misconception> {
  /** Null for a question that has no position. */
  readonly pictureOf?: (question: Posed) => QuestionPicture | null;
  /** After the answer: draws the position on the protocol's table, or else the `whole` table of the question's game. */
  readonly Table?: Component<{ question: Posed; whole?: WholeTable }>;
  /** Draws a position that isn't one seat's view. */
  readonly Position?: Component<{ question: Posed }>;
  /** What a player held when they made a move in a game, with that move. */
  readonly pictureOfMove?: (move: MoveSource, held: PlayerSnapshot) => QuestionPicture;
  /** The letters of the alphabet that the protocol's positions use as names. No option is labelled with one of them. */
  readonly names?: readonly string[];
  readonly optionFace: (question: Posed, option: Posed['options'][number]) => OptionFace;
  /** Shown only for a question that has witnesses. */
  readonly WitnessGames?: Component<{ question: Keyed }>;
  readonly hasConsequence?: (question: Keyed, answer: string) => boolean;
  readonly Consequence?: Component<ConsequenceProps<Keyed>>;
  readonly questionWords: (question: Posed) => string;
  /** A question about a player's own game, and their answer, when the position is no longer known. */
  readonly inGameWords?: (topic: string, option: string) => { readonly question: string; readonly answer: string };
  readonly explanationWords: (question: Keyed) => string;
  readonly misconceptionWords: (misconception: Belief) => string;
}

export interface ConsequenceProps<Keyed> {
  question: Keyed;
  /** The id of a wrong option. */
  answer: string;
  /** The option's letter, if it isn't the reader's own answer. */
  letter: string | null;
  /** What to show if the answer has no game. */
  otherwise: Snippet;
}

export interface QuestionPicture {
  readonly seat: Seat;
  /** The seats on the other side of the valley. */
  readonly far: readonly Seat[];
  /** What the student needs to know besides the letters. */
  readonly setting: readonly string[];
  /** What has happened at the seat, oldest first. */
  readonly events: readonly PictureEvent[];
  /** Extra cards that aren't part of `story`. */
  readonly aside?: readonly (LetterFace & { readonly caption: string })[];
  /** The letter that is waiting for an answer. It is the last one in `story`. */
  readonly open: { readonly from: Seat; readonly kind: string; readonly words: string } | null;
  readonly notebook: readonly Line[] | null;
}

/** A letter that came `from` a seat or went `to` some. With neither, it is an event at the camp itself. */
export interface PictureEvent extends LetterFace {
  readonly from?: Seat;
  readonly to?: readonly Seat[];
  readonly burnt?: boolean;
}

/** An option is a stamp, with the page of the notebook that goes with it, if any. */
export interface OptionFace extends LetterFace {
  readonly notebook?: readonly Line[];
}
