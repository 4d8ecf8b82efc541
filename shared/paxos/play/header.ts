import { proposersOf, type Proposer, type Seat } from '../../game/seats.ts';
import type { RuleSettings } from '../settings.ts';
import type { Scene } from './scene/scene.ts';
import type { Stage } from './script.ts';
import type { NetworkSettings } from '../../game/network.ts';

export const RECORD_FORMAT = 'three-armies.record/1';

/** Line 1 of a record: everything that a replay needs to know before the first event. */
export interface Header extends RuleSettings {
  readonly format: typeof RECORD_FORMAT;
  /** An opaque id, unique for each session. */
  readonly id: string;
  /** Fields outside the protocol, such as scenario and help level. The judge reads none of them. */
  readonly [further: string]: unknown;
}

/**
 * The response to a wrong act. guided: the act is blocked, and the right one is shown. coached: the player gets a
 * warning, based on their own knowledge, and may continue. exam: nothing is said before the verdict.
 */
export const HELP_LEVELS = ['guided', 'coached', 'exam'] as const;
export type HelpLevel = (typeof HELP_LEVELS)[number];

/** For a forked game: the game that it continues, and their last common event. */
export interface Parent {
  readonly session: string;
  readonly seq: number;
}

/** The header of a game that is played here, and not only judged. */
export interface GameHeader extends Header {
  /** At least 128 random bits as text; the fates of all messengers follow from it. No player ever sees it. */
  readonly seed: string;
  readonly valley: NetworkSettings;
  readonly level: HelpLevel;
  /** Each officer's assigned preferred time. Only that officer sees it. */
  readonly wishes: Readonly<Record<Proposer, string>>;
  /** The lesson that this game belongs to. */
  readonly lesson?: string;
  readonly scene?: Scene;
  readonly stage?: Stage;
  /** When dawn is called automatically, and how long after it the game ends. Both in milliseconds of game time. */
  readonly night?: { readonly at: number; readonly within: number };
  /** The number of the room's mission, from 1. Such a game ends once a chosen time is announced and ordered. */
  readonly mission?: number;
  /** Set if this game was forked from another one. */
  readonly parent?: Parent;
}

/** The header as one player gets it: with the rules and its own preferred time, without the seed and the network. */
export interface PlayerHeader extends RuleSettings {
  readonly format: typeof RECORD_FORMAT;
  readonly id: string;
  readonly level: HelpLevel;
  /** Null for generals and for those who hold no seat. */
  readonly wish: string | null;
  /** Set for an officer who is the only one to take part. */
  readonly alone?: true;
  /** In a game with a scene: the officers who take part. */
  readonly officers?: readonly Proposer[];
  /** The number of the room's mission, if this game is one. */
  readonly mission?: number;
}

export function playerHeader(header: GameHeader, seat: Seat | null): PlayerHeader {
  const { format, id, armies, acceptRule, tent, letters, level, wishes, scene, mission } = header;
  const wish = seat === null ? null : (wishes[seat as Proposer] ?? null);
  return {
    ...{ format, id, armies, acceptRule, tent, level, wish },
    ...(letters === undefined ? {} : { letters }),
    ...(isOnlyOfficer(header, seat) ? { alone: true } : {}),
    ...(scene === undefined ? {} : { officers: scene.officers }),
    ...(mission === undefined ? {} : { mission }),
  };
}

function isOnlyOfficer({ armies, scene, stage }: GameHeader, seat: Seat | null): boolean {
  const active =
    scene?.officers ??
    proposersOf(armies).filter((one) => stage?.[one]?.then !== 'rest' || (stage[one].cues ?? []).length > 0);
  return active.length === 1 && active[0] === seat;
}
