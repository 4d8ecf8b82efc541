/** Replay links, over plain HTTP. Creating one needs a token for the game's room or class, and opening it needs nothing. */
import * as v from 'valibot';
import type { GameTitleFields } from '../class/meetings/rooms/types.ts';
import { seat } from '../engine/game/schemas.ts';
import type { Seat } from '../engine/game/seats.ts';
import type { Quadrant } from '../engine/game/verdict.ts';
import type { GameLabel } from '../engine/room/battle-set.ts';
import type { PlayedGame } from './class-view.ts';
import { code, sessionIdSchema, token } from './schemas.ts';
import type { PlayerLog } from '../engine/replay/perspective.ts';

export const SHARE_DAYS = [1, 7, 30] as const;
export type ShareDays = (typeof SHARE_DAYS)[number];

/** The most games that one request for titles may name. */
export const MAX_TITLES = 200;

const asking = { code, token, session: sessionIdSchema };

export const SHARES = {
  /** Asks which parts of the game this token may share. */
  'shares/offer': v.strictObject(asking),
  /** Creates a link to this seat's view. With a null seat, the link shows everything. */
  shares: v.strictObject({ ...asking, seat: v.nullable(seat), days: v.picklist(SHARE_DAYS) }),
  /** Lists the games of a class that this token may open, and opens one of them. `describe` adds an `about` to each. */
  'shares/games': v.strictObject({ code, token, describe: v.optional(v.picklist(['latest', 'all'])) }),
  'shares/game': v.strictObject(asking),
  /** Asks about the games of a class that a browser has stored. */
  'shares/titles': v.strictObject({ code, token, sessions: v.pipe(v.array(sessionIdSchema), v.maxLength(MAX_TITLES)) }),
  /** Opens a link. All invalid links get the same response. */
  shared: v.strictObject({ link: v.string() }),
} as const;

export type ShareRequests = { readonly [Name in keyof typeof SHARES]: v.InferOutput<(typeof SHARES)[Name]> };

export interface ShareOptions {
  /** Whether the whole record may be shared. */
  readonly everything: boolean;
  readonly seats: readonly Seat[];
  readonly days: readonly ShareDays[];
}

/** `until`: milliseconds since 1970. */
export interface ShareLink {
  readonly link: string;
  readonly until: number;
}

/** Either a whole record with players replaced by their seats, or one seat's log. */
export type SharedLog = { readonly text: string } | { readonly log: PlayerLog };
export type OpenedShare = { readonly until: number } & SharedLog;

/** The facts by which a game can be searched for. They reveal no more than the asker would learn by opening the game. */
export interface GameSearchFacts extends GameLabel {
  /** The times that were proposed, reported or ordered. */
  readonly times: readonly string[];
  /** Null for a reader who has only their own log. */
  readonly quadrant: Quadrant | null;
  /** For the teaching team: the name on each player's record, and the one that they typed. */
  readonly players: readonly { readonly name: string; readonly typed: string }[];
}

export interface ListedGame extends PlayedGame {
  readonly about?: GameSearchFacts;
}

export interface ClassGames {
  readonly name: string | null;
  readonly rehearsal: boolean;
  readonly games: readonly ListedGame[];
}

/** `place`: where the asker played. */
export type ClassGame = SharedLog &
  Pick<PlayedGame, 'room' | 'lesson'> & { readonly place: Seat | 'red' | null; readonly title: GameTitleFields };

export interface GameTitles {
  /** In the order of the request. Null for a game that the class no longer has. */
  readonly titles: readonly (GameTitleFields | null)[];
}

export interface ShareAnswers {
  readonly 'shares/offer': ShareOptions;
  readonly shares: ShareLink;
  readonly 'shares/games': ClassGames;
  readonly 'shares/game': ClassGame;
  readonly 'shares/titles': GameTitles;
  readonly shared: OpenedShare;
}
