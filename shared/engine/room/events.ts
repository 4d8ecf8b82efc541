/** The log of a room: who is in it and who sits where, from its opening on. Its games have logs of their own. */
import type { Move } from '../game/commands.ts';
import type { Seat } from '../game/seats.ts';
import type { BattleResult, VersusResult } from './battle-set.ts';
import type { TurnResult } from './match.ts';
import type { RoomSettings } from './settings.ts';
import type { MarchProgress, Stars } from '../game/verdict.ts';

/** A pseudonym, `m1`, `m2` … Names are stored separately, so they can be deleted without changing any log. */
export type Member = string;

/** An answer to the lesson's question with this index (from 0). `seq` is the game's last event at that time. */
export interface LessonAnswer {
  readonly question: number;
  /** Yes or no, or who knows it; null: "I cannot tell". */
  readonly answer: boolean | readonly Seat[] | null;
  readonly seq: number;
}

/** Help that a player received. Their page reports it, because it leaves no trace in the game's record. */
export type PlayerHelp =
  /** The referee objected to this move before it was sent. */
  | { readonly type: 'stopped'; readonly command: Move }
  /** The player asked for help with the answer to letter `re`, or with their next move if that is null. */
  | { readonly type: 'helped'; readonly re: string | null };

/** `seq` is the game's last event at that time. */
export interface HelpReceived {
  readonly member: Member;
  readonly aid: PlayerHelp;
  readonly seq: number;
}

export const REACTIONS = ['cheer', 'laugh', 'gasp', 'sorry'] as const;
export type Reaction = (typeof REACTIONS)[number];

/** A waiting player's guess about the running game. Only earlier releases logged them, and they count as taking part. */
export interface SpectatorGuess {
  readonly member: Member;
  readonly yes: boolean;
  readonly right: boolean;
}

/** A general's secret guess in a battle: whether this time is the one that will be chosen. It changes nothing in the game. */
export interface Prediction {
  readonly value: string;
  readonly stands: boolean;
}

export interface Score {
  readonly stars: Stars;
  /** In milliseconds of game time. */
  readonly length: number;
  readonly progress?: MarchProgress;
}

export type RoomEvent =
  /** `class`: the code of the room's class. `attempt`: the number of the assignment played in the room. */
  | {
      readonly type: 'opened';
      readonly code: string;
      readonly settings: RoomSettings;
      readonly class?: string;
      readonly attempt?: number;
    }
  /** The room's class has set it up for this battle of a series, counted from 1. The next `settled` ends the series. */
  | {
      readonly type: 'in-series';
      readonly number: number;
      readonly newSet?: true;
      readonly keepsBots?: true;
      readonly learnt?: Readonly<Record<Member, readonly string[]>>;
    }
  /** `token` is the SHA-256 of the token that the member's browser holds. The first member to join is the host. */
  | { readonly type: 'joined'; readonly member: Member; readonly token: string }
  /** Only earlier releases logged these, and they change nothing. */
  | { readonly type: 'older-clients' | 'lingered' }
  | { readonly type: 'took-over'; readonly member: Member }
  /** The member's token is replaced. The old token stops working. */
  | { readonly type: 'rekeyed'; readonly member: Member; readonly token: string }
  /**
   * `removed`: the host removed the member. From then on, new members need the host's approval. `forfeits`: a match was running,
   * and it gives new members no turn.
   */
  | { readonly type: 'left'; readonly member: Member; readonly removed?: true; readonly forfeits?: true }
  | { readonly type: 'sat'; readonly member: Member; readonly seat: Seat; readonly program?: true }
  /** The member becomes a partner of this seat's player. A partner sees the seat's log but cannot act. */
  | { readonly type: 'paired'; readonly member: Member; readonly seat: Seat }
  /** Commands the red army from now on. */
  | { readonly type: 'commanded'; readonly member: Member }
  | { readonly type: 'stood'; readonly member: Member }
  /** A bot starts or stops acting for a seat, which its player keeps. `idle`: the player is connected. */
  | { readonly type: 'manned'; readonly seat: Seat; readonly bot: boolean; readonly idle?: true }
  /** `continues`: the campaign goes on with these settings, so the night that is over is not played again. */
  | { readonly type: 'settled'; readonly settings: RoomSettings; readonly continues?: true }
  /** A campaign or a battle makes room for more people. */
  | { readonly type: 'resized'; readonly armies: number }
  /** The class has paused the game until `thawed`. `still`: it was already paused. */
  | { readonly type: 'frozen'; readonly still: boolean }
  | { readonly type: 'thawed' }
  | { readonly type: 'paced'; readonly speed: number }
  /** `again`: this game replaces the last night. */
  | { readonly type: 'begun'; readonly session: string; readonly again?: true }
  | (HelpReceived & { readonly type: 'aided' })
  | (LessonAnswer & { readonly type: 'replied' })
  /** `seq` is the game's last event at that time. */
  | (SpectatorGuess & { readonly type: 'guessed'; readonly seq: number })
  | (Prediction & { readonly type: 'predicted'; readonly member: Member })
  | {
      readonly type: 'over';
      readonly result?: BattleResult;
      readonly versus?: VersusResult;
      readonly turn?: TurnResult;
    }
  /** The host has ended the match before everyone had a turn. Without `by`, a turn that wasn't played again gets no time. */
  | { readonly type: 'match-ended'; readonly by?: Member }
  /** A night of a campaign has been judged. */
  | { readonly type: 'scored'; readonly session: string; readonly score: Score }
  | { readonly type: 'readied'; readonly member: Member; readonly on: boolean; readonly again?: true }
  | { readonly type: 'reacted'; readonly member: Member; readonly with: Reaction }
  /** The room's class closes the records of the nights while a question is open, and then opens them again. */
  | { readonly type: 'withheld'; readonly on: boolean }
  /** The record of the last game is deleted. The room returns to the lobby. */
  | { readonly type: 'cleared' }
  /** The record of the last game is open to everyone in the room. */
  | { readonly type: 'released' };
