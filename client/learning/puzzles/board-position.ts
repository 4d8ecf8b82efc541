/** A position with nothing hidden, as plain data for `PuzzleBoard`. Each protocol describes its own positions. */
import type { Component } from 'svelte';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { DawnBattle } from '../../ui/board/battle.ts';
import type { IconName } from '../../ui/parts/drawings.ts';
import type { LetterFace } from '../../ui/words/protocol-words.ts';
import type { EarnedStars } from '../progress/stored-progress.ts';

/** A legal move. `label` is its full name, for screen readers. */
export interface BoardMove extends LetterFace {
  readonly id: string;
  readonly label: string;
}

export interface CampLabel {
  /** A prefix that only screen readers get. */
  readonly spoken?: string;
  /** Shown before the entry, if there is room. */
  readonly label?: string;
  readonly badges?: readonly Seat[];
  readonly entry?: string;
  /** A `note` is set in print type, and other entries in handwriting. */
  readonly look?: 'note' | 'alarm' | 'known' | AcceptanceMark | 'struck' | `${AcceptanceMark} struck` | undefined;
}

/** An `unmatched` acceptance is one of a majority that isn't chosen, because their numbers differ. */
export type AcceptanceMark = 'chosen' | 'unmatched';

export interface BoardCamp {
  readonly lines: readonly CampLabel[];
  /** The most lines that the camp will need. Their space is reserved, so that letters don't shift under the user's finger. */
  readonly room: number;
  /** Whether the lines are written down or only remembered. */
  readonly kept?: 'notebook' | 'memory';
  /** A start button, shown instead of the lines. */
  readonly start?: BoardMove | undefined;
  readonly powers?: readonly BoardMove[];
  /** Makes the lines a toggle, for a question about seats. Its move is named after the seat. */
  readonly isPicked?: boolean | undefined;
}

export interface Road {
  readonly from: Seat;
  readonly to: Seat;
}

export interface BoardLetter extends BoardMove {
  /** `ask` and `tell` are the two phases. */
  readonly look: 'ask' | 'tell' | 'lost';
  readonly note?: string | undefined;
  /** True if the letter can't be let through yet. */
  readonly isHeld?: boolean;
}

/** A place on a road. Rows count from the far edge, and each row has one place for each camp on that edge. */
export interface RoadSpot extends Road {
  readonly row: number;
  readonly letter?: BoardLetter | undefined;
  /** An older letter on the same road. */
  readonly straggler?: BoardMove | undefined;
  readonly power?: BoardMove | undefined;
  /** What became of the last letter. */
  readonly trace?: { readonly icon: IconName; readonly isChosen: boolean };
}

export interface BoardPosition {
  /** The number of moves so far. Letters travel only when it has just gone up by one. */
  readonly turn: number;
  /** The camps along each edge of the valley. */
  readonly far: readonly Seat[];
  readonly near: readonly Seat[];
  readonly campOf: (seat: Seat) => BoardCamp;
  readonly down?: readonly Seat[];
  readonly active?: Seat | undefined;
  /** The camps that need space for the red army's power buttons at some point in this game. */
  readonly targets?: 'far' | 'all' | undefined;
  /** At dawn, armies follow their officers, whatever their generals have written down. */
  readonly officersOrder?: boolean;
  readonly rows: number;
  readonly stops: readonly RoadSpot[];
  readonly used: readonly Road[];
  /** The letter that the last move let through, and the reply that came straight back. */
  readonly delivered?: RoadSpot | undefined;
  readonly reply?: (Road & { readonly text: string }) | undefined;
  readonly red?: string;
}

/** What the armies would do at dawn, if the night ended in this position. */
export interface PuzzleEnding extends DawnBattle {
  readonly words: string;
  readonly news: ChosenNews | null;
}

/** How the armies learn what was chosen. It happens after the last move, so no position shows it. */
export interface ChosenNews {
  readonly reason: string;
  /** The seats that know only from an announcement. */
  readonly told: readonly Seat[];
}

/** What a screen gives any board, besides the position. */
export interface Controls {
  /** Called with the move's id. Omit it while the student only watches. */
  onmove?: ((id: string) => void) | undefined;
  hinted?: string | undefined;
  /** Makes each camp a toggle, on a board whose protocol asks for tapped predictions. */
  picking?: { readonly isPicked: (camp: number) => boolean; readonly toggle: (camp: number) => void } | undefined;
  compact?: boolean;
  /** Setting this starts the dawn animation, in which the armies charge. The stars appear afterwards. */
  ending?: PuzzleEnding | undefined;
  stars?: EarnedStars | undefined;
  /** The milliseconds in which a letter arrives and its reply returns. */
  tripMs?: number | undefined;
}

/** A position that doesn't fit two rows of camps, with the protocol's own board for it. */
export interface OwnBoardPosition {
  readonly Board: Component<Controls & { view: unknown }>;
  readonly view: unknown;
}
