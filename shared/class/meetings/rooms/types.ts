/** The fields, commands and events of a meeting's rooms, and of the games that are played in rooms. */
import type { GameResult } from './game-result.ts';
import type { RoomSettings } from '#shared/engine/room/settings.ts';
import type { LeftoverPolicy, Student, SeatPlace } from '../../base/people.ts';
import type { Member } from '#shared/engine/room/events.ts';
import type { Activity } from '../../base/activities.ts';

export interface ClassSettings {
  readonly room: RoomSettings;
  readonly leftovers: LeftoverPolicy;
}

export interface RoomsDeclaration {
  state: {
    readonly settings: ClassSettings;
    /** Codes, in order of opening. */
    readonly rooms: readonly string[];
    /** Maps each room's current and former members to students. Closed rooms are included. */
    readonly members: ReadonlyMap<string, ReadonlyMap<Member, Student>>;
    /** The current round, counted from 1. New games belong to it. */
    readonly round: number;
  };
  commands:
    | { readonly type: 'settle'; readonly settings: ClassSettings }
    /** Seats every waiting student, in new rooms where none is free. With `all`, everyone moves to new rooms. */
    | { readonly type: 'seat'; readonly all: boolean }
    | { readonly type: 'move'; readonly student: Student; readonly place: SeatPlace | null }
    | { readonly type: 'swap'; readonly students: readonly [Student, Student] }
    | { readonly type: 'close'; readonly room: string };
  /** These students have become these members of a room. */
  internalCommands: {
    readonly type: 'enrol';
    readonly room: string;
    readonly members: Readonly<Record<Member, Student>>;
  };
  events:
    | { readonly type: 'settled'; readonly settings: ClassSettings }
    | { readonly type: 'roomed'; readonly room: string }
    | { readonly type: 'unroomed'; readonly room: string }
    /** Maps the members of a room to students. The room's games use the member pseudonyms. */
    | { readonly type: 'enrolled'; readonly room: string; readonly members: Readonly<Record<Member, Student>> }
    /** The next round (2 or higher) begins. Games played from now on belong to it. */
    | { readonly type: 'round'; readonly round: number };
}

export interface GamesDeclaration {
  state: {
    readonly games: readonly ClassGameEntry[];
    /** The rooms of deleted games that are too old to be listed in `games`, by session. */
    readonly expired: ReadonlyMap<string, string>;
    /** The instructor's choice of how many days to keep games. `gameDays` says what it means. */
    readonly keepDays: number | null;
    /** How this sitting's finished games went, by session. */
    readonly results?: ReadonlyMap<string, GameResult> | undefined;
  };
  commands: { readonly type: 'keep'; readonly days: number | null };
  internalCommands:
    /** `due`: the game's retention period ended, so it is not deleted by hand. */
    { readonly type: 'erase'; readonly session: string; readonly due: boolean };
  events:
    | { readonly type: 'kept'; readonly days: number | null }
    | GameJudged
    /** The record of this game is deleted. `due`: its retention period ended, so it was not deleted by hand. */
    | { readonly type: 'erased'; readonly session: string; readonly due?: true };
}

export interface GameJudged {
  readonly type: 'game-judged';
  readonly session: string;
  readonly result: GameResult;
}

export interface ClassGameEntry {
  readonly round: number;
  readonly room: string;
  readonly session: string;
  /** The number that its room had in the meeting, and the night that it was. */
  readonly roomNumber?: number;
  readonly night?: number;
  /** Which of its room's battles it was, from 1. */
  readonly battle?: number;
  /** The same for a game that is neither a battle nor a night. */
  readonly gameNumber?: number;
  /** Present if the games of its step count as one activity. */
  readonly activity?: Activity;
  /** The start time in milliseconds since 1970. Null if it was not recorded. */
  readonly at: number | null;
  readonly lesson: string | null;
  /** The game was deleted because its retention period ended. */
  readonly gone: boolean;
  /** The number of the assignment, for games that were attempts at one. */
  readonly assignment?: number;
}

/** What a game's title is made of. */
export type GameTitleFields = Pick<ClassGameEntry, 'roomNumber' | 'battle' | 'night' | 'gameNumber' | 'assignment'>;
