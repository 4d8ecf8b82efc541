/** A session as this browser keeps it: a whole record, or what one player saw of a game. */
import type { GameTitleFields } from '#shared/class/meetings/rooms/types.ts';
import { type MarchProgress, type Quadrant, type Stars, type Winner } from '#shared/engine/game/verdict.ts';
import type { Text } from '#shared/learning/lessons/lesson.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { PlayerLog } from '#shared/engine/replay/perspective.ts';
import type { GameLabel } from '#shared/engine/room/battle-set.ts';
import type { VerdictFrame } from '#shared/wire/wire.ts';

export type GameSource = 'room' | 'class' | 'file' | 'example' | 'link' | 'fork' | 'puzzle';

export interface SearchFacts {
  /** The codes of the room and the class. Empty if the game was played elsewhere. */
  readonly codes: readonly string[];
  /** Times that were asked for, voted or ordered. */
  readonly times: readonly string[];
  /** Broken rules: by any player in a whole record, by this player in an own log. */
  readonly rules: readonly string[];
  /** The length of the session's text, in characters. */
  readonly size: number;
}

export type Place = Seat | 'red';

export interface Player {
  readonly place: Place;
  /** Null if the room no longer had the name. */
  readonly name: string | null;
}

/** A game's part in a campaign. The room's code is the session's `name`. */
export interface CampaignNight {
  /** The session of the campaign's first night. Rounds can repeat in a room, if its host changes the settings. */
  readonly campaign: string;
  /** Which of the room's campaigns it was, counted from 1. */
  readonly round: number;
  readonly number: number;
  /** How many nights the campaign has. */
  readonly length: number;
  /** The night at which the campaign began, if that wasn't night 1. */
  readonly first?: number;
  /** The night was played again, so this game's stars don't count. */
  readonly replaced?: true;
  readonly id: string;
  /** Null until it is judged. */
  readonly stars: Stars | null;
  /** The forts taken, on a march. */
  readonly progress?: MarchProgress;
}

/** What the room knew about a game, and its record doesn't say. Imported files and older entries have none of it. */
export interface RoomDetails {
  readonly players?: readonly Player[];
  /** Where this browser's member played. */
  readonly place?: Place;
  readonly night?: CampaignNight;
  /** How a game against a friend ended. In a match, `seconds` is the commander's time. */
  readonly versus?: { readonly winner: Winner; readonly seconds?: number };
}

/** What a game's text says without being judged. Older entries have none of it. */
export interface GamePreview extends GameLabel {
  readonly hasMove: boolean;
}

export interface SessionSummary extends RoomDetails, Partial<GamePreview> {
  /** The session's id, plus the seat for one player's view: `ID` or `ID.A2`. */
  readonly id: string;
  /** Left out for Paxos. */
  readonly protocol?: string;
  readonly origin: GameSource;
  /** A file's name, a room's code, an example's name. */
  readonly name: string;
  /** The title of the lesson that was played. Null if there was none, and absent if that isn't known yet. */
  readonly lesson?: Text | null;
  /** What its class calls the game. Absent until the class has been asked. */
  readonly title?: GameTitleFields;
  /** Milliseconds since 1970. */
  readonly savedAt: number;
  /** The record was saved without being asked for, and hasn't been replayed yet. */
  readonly unopened?: boolean;
  /** Null for a whole record. */
  readonly seat: Seat | null;
  readonly armies: number;
  readonly events: number;
  readonly ended: boolean;
  /** Null until it is judged. */
  readonly outcome: string | null;
  readonly quadrant: Quadrant | null;
  /** Absent if the session was stored without being read. */
  readonly about?: SearchFacts;
}

export type StoredBody =
  | { readonly kind: 'record'; readonly text: string }
  | { readonly kind: 'own'; readonly log: PlayerLog; readonly verdict: VerdictFrame | null };

export interface StoredSession {
  readonly card: SessionSummary;
  readonly body: StoredBody;
}
