/** The commands of a room. The sender is a separate argument, never part of the command. */
import type { Seat } from '../game/seats.ts';
import type { BattleResult, VersusResult } from './battle-set.ts';
import type { PlayerHelp, Member, Prediction, LessonAnswer, Reaction, Score } from './events.ts';
import type { TurnResult } from './match.ts';
import type { RoomSettings } from './settings.ts';

export type RoomCommand =
  /** `needed`: a seat of the role that has fewer people. `program`: the member's moves come from a program. */
  | { readonly type: 'sit'; readonly seat: Seat | 'any' | 'needed'; readonly program?: true }
  /** Takes command of the red army. It sees all messengers, but not the content of their letters. */
  | { readonly type: 'command' }
  | { readonly type: 'stand' }
  | { readonly type: 'leave' }
  /** The sender replaces a host who has gone. */
  | { readonly type: 'take-over' }
  /** Sent by the host, or by a player who takes their own seat back. */
  | { readonly type: 'bot'; readonly seat: Seat; readonly on: boolean }
  /** Host only: puts a bot on every empty seat. */
  | { readonly type: 'fill' }
  | { readonly type: 'remove'; readonly member: Member }
  | { readonly type: 'settle'; readonly settings: RoomSettings }
  /** The speed of game time relative to real time. See `SPEEDS`. */
  | { readonly type: 'speed'; readonly speed: number }
  /**
   * After a night, this rotates the seats and starts the next one. `swap`: a battle's players change roles. `notice`: a
   * countdown comes first, if a friend may still be reading about the last game. `red`: in a battle, this member commands the
   * red army, or with null the server does, and everyone else changes roles.
   */
  | { readonly type: 'start'; readonly swap?: true; readonly notice?: true; readonly red?: Member | null }
  /** Host only: ends the match between two turns, without those who have yet to command. */
  | { readonly type: 'end-match' }
  /** Opens the record of the last game to everyone in the room. */
  | { readonly type: 'release' }
  /** After a battle or a night: the member is ready for the next one. `again`: the host makes that the same night. */
  | { readonly type: 'ready'; readonly on: boolean; readonly again?: true }
  /** Only after dawn, because during a night it would be a side channel. */
  | { readonly type: 'react'; readonly with: Reaction }
  /** A general's secret prediction, allowed once in each battle. */
  | ({ readonly type: 'predict' } & Prediction)
  | PlayerHelp
  /** In an attempt: an answer to a question of the lesson. */
  | ({ readonly type: 'reply' } & Omit<LessonAnswer, 'seq'>);

/** Commands that the server issues itself. */
export type InternalRoomCommand =
  | {
      readonly type: 'open';
      readonly code: string;
      readonly settings: RoomSettings;
      readonly class: string | null;
      readonly attempt: number | null;
    }
  | { readonly type: 'join'; readonly token: string }
  | { readonly type: 'rekey'; readonly member: Member; readonly token: string }
  | { readonly type: 'settle'; readonly settings: RoomSettings }
  /** The class pauses the game. `still`: the game is already paused. */
  | { readonly type: 'freeze'; readonly still: boolean }
  | { readonly type: 'thaw' }
  | {
      readonly type: 'close';
      readonly result?: BattleResult;
      readonly versus?: VersusResult;
      readonly turn?: TurnResult;
    }
  | { readonly type: 'score'; readonly session: string; readonly score: Score }
  /** Closes the records of the nights and battles to all but the host, or opens them again. */
  | { readonly type: 'withhold'; readonly on: boolean }
  /** Forgets the last game, which is over. */
  | { readonly type: 'clear' };

export type RoomRefusal =
  | 'not-host'
  | 'seat-taken'
  | 'no-free-seat'
  | 'unknown-seat'
  | 'game-on'
  /** A member who has seen more than this seat may see cannot take it during the game. */
  | 'seen-too-much'
  /** The command needs a finished game. */
  | 'no-record'
  /** Some seats have neither a person nor a bot. */
  | 'seats-empty'
  | 'room-full'
  | 'unknown-member'
  /** The class assigns this room's seats. Members cannot change seats or the number of armies. */
  | 'class-seats'
  /** The class has paused the game. */
  | 'frozen'
  | 'host-stays'
  /** The host is connected, or has only just left. */
  | 'host-here'
  /** The room has no question for this member, or the question is already answered. */
  | 'no-question';
