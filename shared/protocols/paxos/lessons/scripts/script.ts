/**
 * The script of a version-1 lesson: which seats act by it, and which bots err on purpose. Bots follow it, and people are shown
 * it. Neither `decide` nor the referee reads it. Records call it `stage`, and its acts `cues`.
 */
import type { Acceptor, Seat } from '#shared/engine/game/seats.ts';
import type { ReplyDraft } from '../../answer.ts';
import type { NotebookChange } from '../../play/commands.ts';
import type { LetterMatch, ReleaseTrigger } from '#shared/engine/game/network.ts';
import type { SeatInstructions } from '../../play/stage.ts';
import type { LessonPartView } from '#shared/engine/room/hosting.ts';

/** This many events (by default 1) of this type with a matching letter, counted from the beginning of the game. */
export interface LetterEvent extends ReleaseTrigger {
  readonly times?: number;
}

/** Selects the letter that a scripted answer responds to. */
export type AnswerTarget = Omit<LetterMatch, 'nth'>;

/** What a seat does when its scripted act is due. A claim brings all the evidence that the seat holds. */
export type CueAction =
  | { readonly type: 'prepare'; readonly to: readonly Acceptor[]; readonly n: number }
  | { readonly type: 'accept'; readonly to: readonly Acceptor[]; readonly n: number; readonly value: string }
  | { readonly type: 'announce'; readonly to: readonly Seat[]; readonly value: string }
  | { readonly type: 'claim'; readonly n: number; readonly value: string }
  | { readonly type: 'order'; readonly value: string | null }
  | { readonly type: 'write'; readonly entry: NotebookChange }
  | {
      readonly type: 'answer';
      readonly letter: AnswerTarget;
      readonly entry: NotebookChange;
      readonly reply: ReplyDraft | null;
    };

export interface ScriptCue {
  /** The event that the act waits for, anywhere in the game. Null: it waits for nothing. */
  readonly when: LetterEvent | null;
  readonly do: CueAction;
}

/**
 * How a bot errs. stubborn: an officer who proposes its own wish, whatever the promises report. hasty: an officer who
 * sends accept without waiting for a quorum. notebook: a general who answers by what its notebook says, not by what it
 * has sent. echo: an officer of the two armies, who confirms each announcement by another one.
 */
export const BOT_FLAWS = ['stubborn', 'hasty', 'notebook', 'echo'] as const;
export type BotFlaw = (typeof BOT_FLAWS)[number];

/** The minimum `patience`, in milliseconds of game time. A bot that waits for less would never stop writing. */
export const LEAST_PATIENCE = 1000;

/** A lesson's script for one seat. An empty script means an honest player. */
export interface SeatScript extends SeatInstructions {
  /** The scripted acts, in order. Between them a general answers correctly, and an officer does nothing. */
  readonly cues?: readonly ScriptCue[];
  readonly temper?: BotFlaw;
  /** Milliseconds of game time that a bot waits for answers before it tries a higher number. */
  readonly patience?: number;
}

export type LessonScript = Readonly<Record<Seat, SeatScript>>;

/** A seat's script, as sent to its player. It has these fields even if it is only an order to break a rule. */
export interface ScriptView extends LessonPartView {
  readonly cues: readonly ScriptCue[];
  readonly done: number;
  readonly due: boolean;
  /** After the last scripted act, the seat does nothing more. */
  readonly rests: boolean;
}
