/** The header of a record, and what a player may see of it. A protocol adds its own settings to both. */
import type { NetworkSettings } from './network.ts';
import { protocolField, type Named } from './protocol-id.ts';
import type { Scene } from './scene/scene.ts';
import type { Severity } from './verdict.ts';

/** A record without a `protocol`, which means Paxos. */
export const RECORD_FORMAT = 'three-armies.record/1';
/** A record with a `protocol`. Readers of the first format refuse it, where they would otherwise misjudge it. */
export const PROTOCOL_RECORD_FORMAT = 'three-armies.record/2';

/** What the rules of any protocol need to know about a game. */
export interface Setting extends Named {
  readonly armies: number;
}

/** Line 1 of a record: everything that a replay needs to know before the first event. */
export interface BaseHeader extends Setting {
  readonly format: typeof RECORD_FORMAT | typeof PROTOCOL_RECORD_FORMAT;
  /** An opaque id, unique for each session. */
  readonly id: string;
  /** The protocol's own settings, and fields that the judge doesn't read. */
  readonly [further: string]: unknown;
}

/**
 * The response to a wrong act. guided: the act is blocked, and the right one is shown. coached: the player gets a
 * warning, based on their own knowledge, and may continue. exam: nothing is said before the verdict.
 */
export const HELP_LEVELS = ['guided', 'coached', 'exam'] as const;
export type HelpLevel = (typeof HELP_LEVELS)[number];

/** Whether this level of help forbids a move with this finding. An odd move is harmless, so it gets only a warning. */
export function isBlocked(level: HelpLevel, { severity, certain }: { severity: Severity; certain: boolean }): boolean {
  return level === 'guided' && certain && severity !== 'odd';
}

/** For a forked game: the game that it continues, and their last common event. */
export interface ForkOrigin {
  readonly session: string;
  readonly seq: number;
}

/** What everyone may know about a night of a campaign. All times are milliseconds of game time. */
export interface NightRules {
  /** When last orders are called. Left out if the night has no clock. */
  readonly ends?: number;
  /** How many messengers the red army may catch. Set only if a person commands it. */
  readonly catches?: number;
}

/** What everyone knows about a friend who commands the red army in a battle. */
export interface RedLimits {
  /** The red army's allowance. `RED_MOVES` has the cost of each command. */
  readonly moves: number;
  /** The game time at which the game ends, unless every army has an order sooner. */
  readonly ends: number;
}

/** The header of a game that is played here, and not only judged. */
export interface GameHeader extends BaseHeader {
  /** At least 128 random bits as text; the fates of all messengers follow from it. No player ever sees it. */
  readonly seed: string;
  readonly valley: NetworkSettings;
  readonly level: HelpLevel;
  readonly lesson?: string;
  readonly scene?: Scene;
  /** The version of the generator that the scene's questions come from. Without it, that is version 1. */
  readonly generator?: number;
  /** When dawn is called automatically, and how long after it the game ends. Both in milliseconds of game time. */
  readonly night?: { readonly at: number; readonly within: number };
  /** The number of the room's night, from 1. Such a game ends by itself. */
  readonly mission?: number;
  readonly campaign?: NightRules;
  /** A battle ends once there is nothing left to decide. */
  readonly battle?: true;
  readonly redLimits?: RedLimits;
  /** The game is a commander's turn in a match. */
  readonly match?: true;
  /** The scene of the story that a battle follows. */
  readonly story?: string;
  readonly parent?: ForkOrigin;
}

/** The header as one player gets it: with the rules and its own secrets, but without the seed and the network. */
export interface PlayerHeader extends Setting, Pick<GameHeader, 'battle' | 'story' | 'redLimits' | 'generator'> {
  readonly format: BaseHeader['format'];
  readonly id: string;
  readonly level: HelpLevel;
  /** The rules that the player has learnt. At the level `exam`, the referee still warns about all others. */
  readonly learnt?: readonly string[];
  /** The number of the room's night, if this game is one. */
  readonly mission?: number;
  readonly campaign?: NightRules;
}

export const isWarnedOf = ({ level, learnt }: Pick<PlayerHeader, 'level' | 'learnt'>, rule: string): boolean =>
  level !== 'exam' || learnt?.includes(rule) === false;

/** What every player may see of a header, with the protocol's `own` fields for this player. */
export function playerHeaderWith<Own extends object>(header: GameHeader, own: Own): PlayerHeader & Own {
  const { format, id, armies, level, mission, campaign, battle, story, redLimits, generator } = header;
  return {
    format,
    ...protocolField(header),
    id,
    armies,
    level,
    ...own,
    ...(mission === undefined ? {} : { mission }),
    ...(campaign && { campaign }),
    ...(battle && { battle }),
    ...(story !== undefined && { story }),
    ...(redLimits && { redLimits }),
    ...(generator !== undefined && { generator }),
  };
}
