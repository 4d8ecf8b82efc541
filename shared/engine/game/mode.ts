/**
 * Which kind of game this is. Settings, headers and views store that as several flags. Only this file combines them, and all other
 * code asks it.
 */

export type Mode =
  /** A single game, which goes on until its host or its clock ends it. */
  | 'free'
  /** A single game that follows a lesson. */
  | 'lesson'
  /** A single game that ends by itself, as a campaign's nights do. The wire calls it a mission. */
  | 'night'
  /** One of a series of nights, each with a generated plot. */
  | 'campaign'
  /** A scene of the story: a battle that follows a script. */
  | 'story'
  /** A short game against the server's red army, or against a person who has no limits. */
  | 'battle'
  /** A battle in which a person commands the red army, with an allowance of moves and a deadline. */
  | 'versus'
  /** A `versus` game that is one commander's turn in a match. */
  | 'match';

/** A room's settings or view, or a game's header. */
export interface ModeFlags {
  readonly armies: number;
  readonly lesson?: unknown;
  readonly scene?: unknown;
  readonly mission?: unknown;
  readonly campaign?: unknown;
  readonly story?: unknown;
  readonly battle?: unknown;
  readonly redLimits?: unknown;
  readonly match?: unknown;
}

/**
 * Only a game's whole header shows every mode:
 * - A room's settings and view give `battle` for `versus` and `match`, which depend on who commands when the game begins.
 * - A room's view gives `free` for `night`.
 * - A player's header gives `free` for `lesson`, and `versus` for `match`.
 */
export function modeOf(game: ModeFlags): Mode {
  if (game.story) return 'story';
  if (game.match) return 'match';
  if (game.redLimits) return 'versus';
  if (game.battle) return 'battle';
  if (game.campaign) return 'campaign';
  if (game.mission) return 'night';
  return followsScript(game) ? 'lesson' : 'free';
}

/** Whether a lesson or a scene directs the game. The mode doesn't always say so, because a single night may follow a lesson. */
export const followsScript = ({ lesson, scene }: ModeFlags): boolean => Boolean(lesson ?? scene);

type Trait = 'battle' | 'contested' | 'versus' | 'night' | 'ends' | 'seats';

const TRAITS: Readonly<Record<Mode, readonly Trait[]>> = {
  free: [],
  lesson: [],
  night: ['night', 'ends'],
  campaign: ['night', 'ends', 'seats'],
  story: ['battle', 'ends', 'seats'],
  battle: ['battle', 'contested', 'ends', 'seats'],
  versus: ['battle', 'contested', 'versus', 'ends', 'seats'],
  match: ['battle', 'contested', 'versus', 'ends', 'seats'],
};

const has = (game: ModeFlags, trait: Trait): boolean => TRAITS[modeOf(game)].includes(trait);

/** A short game with fast letters and a one-tap desk, which everyone who was there may replay. The story's scenes count. */
export const isBattle = (game: ModeFlags): boolean => has(game, 'battle');

/** A battle without a script. The red army plays to win, and the game lasts until every army has an order. */
export const isContested = (game: ModeFlags): boolean => has(game, 'contested');

/** A person commands the red army within the header's `redLimits`. */
export const isVersus = (game: ModeFlags): boolean => has(game, 'versus');

/** A numbered game, in which the officers choose each step themselves. */
export const isNight = (game: ModeFlags): boolean => has(game, 'night');

/** Nobody has to end the game, and a bot covers for a player who holds it up. */
export const endsByItself = (game: ModeFlags): boolean => has(game, 'ends');

/** Outside a class, the room seats newcomers and puts bots in the empty seats. */
export const seatsItself = (game: ModeFlags): boolean => has(game, 'seats');
