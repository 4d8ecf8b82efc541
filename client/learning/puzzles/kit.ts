import type { Component, Snippet } from 'svelte';
import type { SessionRecord } from '#shared/engine/game/record.ts';
import type { Model, Types } from '#shared/learning/puzzles/part.ts';
import type { PlanSection } from '../../ui/parts/plan-sections.ts';
import type { ChosenNews, OwnBoardPosition, BoardPosition } from './board-position.ts';

/** A hint may also point at a move on the board. */
export interface Hint<T extends Types> {
  readonly text: string;
  readonly move?: T['move'] | undefined;
}

export interface PuzzleWords {
  /** Sets the scene, without giving the attack away. */
  readonly brief: string;
  /** Replaces the brief after a head start. */
  readonly headStart?: string | undefined;
  /** The first hint: what to aim for, without the moves. */
  readonly hint: string;
  /** What went wrong. It is true of every winning attack. */
  readonly why: string;
  /** Asks how to rewrite the faulty line, and explains any idea that the choices need. */
  readonly question: string;
  /** The summary's heading (`earned`) and text (`takeaway`). */
  readonly earned: string;
  readonly takeaway: string;
}

/** Only a puzzle with a choice of repairs has a `question`, and one without a win has no `hint` or `why`. */
export function puzzleWordsIn(textOf: (part: string) => string | undefined): PuzzleWords {
  return {
    brief: textOf('brief') ?? '',
    headStart: textOf('head-start'),
    hint: textOf('hint') ?? '',
    why: textOf('why') ?? '',
    question: textOf('question') ?? '',
    earned: textOf('earned') ?? '',
    takeaway: textOf('takeaway') ?? '',
  };
}

/** A question about one move of a game, which is asked in the position before it. */
export interface MovePrediction {
  /** The move's id, which outlines its letter on the board. */
  readonly move?: string;
  readonly question: string;
  readonly options: readonly string[];
  /** The student answers by tapping camps on the board. An option's index then has a bit for each camp that it names. */
  readonly isTapped?: boolean;
  /** `answer` is the correct option, and `outcome` states it as a sentence. */
  readonly answer: string;
  readonly outcome: string;
}

/** The props of a screen on which the student works out a repair from their own attack. */
export interface RepairProps {
  readonly attack: readonly object[];
  /** Called for each wrong answer, and once the repair is found. */
  readonly onanswer: (isRight: boolean) => void;
}

export interface PuzzleKit<T extends Types = Types> {
  readonly model: Model<T>;
  /** The URL of a worker that calls `serveSearches` with the model. */
  readonly searchScript: string;
  readonly boardPositionOf: (
    challenge: T['challenge'],
    positions: readonly T['position'][],
  ) => BoardPosition | OwnBoardPosition;

  /** A plan may leave a line out until one of the game's `positions` has run it. */
  readonly planOf: (challenge: T['challenge'], positions?: readonly T['position'][]) => readonly PlanSection[];
  /** A few words on the last move, if it matters enough for a film to dwell on it. */
  readonly highlight: (challenge: T['challenge'], positions: readonly T['position'][]) => string | null;
  /** Whether so much has happened before the puzzle's first move that the student watches it first. */
  readonly hasLongPrologue?: (id: string) => boolean;
  /** Whether the student predicts what a repair does in this puzzle. By default, they do. */
  readonly asksPrediction?: (id: string) => boolean;
  /** Asks about the last move, if it puts the plan to the test. `isTurningPoint`: it shows a repair at work. */
  readonly predictionOf: (
    challenge: T['challenge'],
    positions: readonly T['position'][],
    isTurningPoint: boolean,
  ) => MovePrediction | null;
  /** The hints, each of which gives away more of the solution than the one before. */
  readonly hints: (
    challenge: T['challenge'],
    position: T['position'],
    solution: readonly T['move'][],
  ) => readonly Hint<T>[];

  readonly puzzleWords: (id: string) => PuzzleWords;
  /** The puzzle's own goal, as a phrase that fits on two lines of a phone. It stays on screen during the attack. */
  readonly taskWords: (id: string, position?: T['position']) => string;
  readonly failureWords: (repair: string) => string;
  readonly howWords: () => string;
  /** The goal, shown instead of `taskWords` in any other challenge, such as an attack on a repair. */
  readonly goalWords: (challenge: T['challenge'], position?: T['position']) => string;
  /** The goal and the powers of an attack on a repair, which may differ from the puzzle's. */
  readonly powerWords: (challenge: T['challenge']) => string;
  readonly turnWords: (challenge: T['challenge'], positions: readonly T['position'][]) => string;
  /** Why a game can't be won. Its last position is the first lost one, and the board shows `now`. */
  readonly lossWords: (challenge: T['challenge'], positions: readonly T['position'][], now: T['position']) => string;

  /** The ids of the opening moves that the course makes for the student. */
  readonly headStart?: (id: string) => readonly string[] | undefined;
  /** A remark that replaces the description of the last move. `unaided`: the student gets no hints. */
  readonly remark?: (challenge: T['challenge'], position: T['position'], unaided: boolean) => string | null;
  /** Whether the goal is to stop the armies from deciding, where by default it is to split them. */
  readonly isAboutProgress?: (challenge: T['challenge']) => boolean;
  /** Computes a game's outcome, for a model that produces no record. */
  readonly outcomeOf?: (
    challenge: T['challenge'],
    positions: readonly T['position'][],
  ) => { won: boolean; words: string };
  /** Who told the armies when to attack, which no position shows. */
  readonly newsOf?: (record: SessionRecord, end: T['position']) => ChosenNews | null;
  /** Whether the plan defines "chosen" in its own way, so that the referee's verdict would contradict the board. */
  readonly redefinesChosen?: (challenge: T['challenge']) => boolean;
  /** Whether to hide the replay, because its board would show numbers or promises that the plan doesn't have yet. */
  readonly hidesReplay?: (challenge: T['challenge']) => boolean;
  /** An extra screen after the right repair. Its child is the control for continuing. */
  readonly interludeAfter?: (repair: string) => Component<{ children: Snippet }> | undefined;
  /** A screen on which the student works out the repair. If there is a choice of repairs, that follows it. */
  readonly discoveryOf?: (repair: string) => Component<RepairProps> | undefined;
  /** The screen for a puzzle that can't be won. It replaces all the stages. */
  readonly Impossible?: Component<{ kit: PuzzleKit<T> }>;
}
