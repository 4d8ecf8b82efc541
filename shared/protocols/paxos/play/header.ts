import * as Engine from '#shared/engine/game/header.ts';
import { proposersOf, type Acceptor, type Proposer, type Seat } from '#shared/engine/game/seats.ts';
import type { DrawnSet, Trick } from '#shared/engine/room/battle-set.ts';
import type { RuleSettings } from '../settings.ts';
import type { Scene } from './scene/scene.ts';
import type { InstructionsBySeat } from './stage.ts';

export interface Header extends Engine.BaseHeader, RuleSettings {}

export interface GameHeader extends Engine.GameHeader, RuleSettings {
  /** Each officer's assigned preferred time. Only that officer sees it. */
  readonly wishes: Readonly<Record<Proposer, string>>;
  readonly scene?: Scene;
  readonly stage?: InstructionsBySeat;
  /** In a battle: the bot that outbids the first round. */
  readonly rival?: Proposer;
  /** In a battle against the cunning red army. */
  readonly ambush?: RedArmyPlot;
  /** If this or `standingOrders` is set, the battle's result lists which seats met each teaching moment (see `notesMoments`). */
  readonly drawn?: true;
  readonly standingOrders?: true;
  /** The seats that order the attack without a move, once they have been told a single time. */
  readonly obeying?: readonly Seat[];
  /** The seats whose players no longer get the coach's warnings. */
  readonly uncoached?: readonly Seat[];
  /** The rules that each uncoached seat has learnt. If this is given, those seats still get the warnings about all other rules. */
  readonly learnt?: Readonly<Partial<Record<Seat, readonly string[]>>>;
  /** A bot's shortest and longest thinking time. Missing from the oldest headers. */
  readonly pace?: readonly [number, number];
}

export interface RedArmyPlot {
  readonly opening: 'later-report' | 'earlier-report' | 'own-time' | 'copied-promise' | 'stale-promise';
  /** The generals, divided into a bare quorum and the rest. */
  readonly many: readonly Acceptor[];
  readonly few: readonly Acceptor[];
  /** The order in which bots are picked for a role in the red army's plan that nobody has filled. */
  readonly officers: readonly Proposer[];
  /** In a set of battles: the kind of fault that the red army uses, and the officer whose proposal it lets win. */
  readonly trick?: Trick;
  readonly hero?: Proposer;
  readonly set?: DrawnSet;
  /** The hero's proposal stays one vote short and its report is held, so the first time is adopted and chosen after all. */
  readonly comeback?: true;
}

export interface PlayerHeader extends Engine.PlayerHeader, RuleSettings {
  /** Null for generals and for those who hold no seat. */
  readonly wish: string | null;
  /** Set for an officer who is the only one to take part. */
  readonly alone?: true;
  /** In a game with a scene: the officers who take part. */
  readonly officers?: readonly Proposer[];
  /** The server plays the red army, which reads letters and delays them. */
  readonly cunning?: true;
  /** The red army's trick in this battle of a set. */
  readonly trick?: Trick;
  /** The red army uses an opening other than the basic one. Which one it uses is secret. */
  readonly varied?: true;
  /** This player has played both roles, so their `level` is `exam` although the room's is `coached`. */
  readonly uncoached?: true;
}

export function playerHeader(header: GameHeader, seat: Seat | null): PlayerHeader {
  const { format, id, armies, acceptRule, tent, letters, scene, ambush, uncoached } = header;
  // A record from another program has no wishes.
  const { wishes = {} }: Partial<GameHeader> = header;
  const wish = seat === null ? null : (wishes[seat as Proposer] ?? null);
  const learnt = seat === null ? undefined : header.learnt?.[seat];
  const seen = Engine.playerHeaderWith(header, {
    wish,
    ...(letters === undefined ? {} : { letters }),
    ...(isOnlyOfficer(header, seat) ? { alone: true as const } : {}),
    ...(scene === undefined ? {} : { officers: scene.officers }),
    ...(ambush && { cunning: true as const }),
    ...(ambush?.trick && { trick: ambush.trick }),
    ...(ambush && ambush.opening !== 'later-report' && { varied: true as const }),
    ...(Array.isArray(uncoached) &&
      uncoached.includes(seat) &&
      ({ level: 'exam', uncoached: true, ...(Array.isArray(learnt) && { learnt: learnt as string[] }) } as const)),
  });
  // The fields keep the order in which every release has written them.
  return Object.assign({ format, id, armies, acceptRule, tent }, seen);
}

function isOnlyOfficer({ armies, scene, stage }: GameHeader, seat: Seat | null): boolean {
  const active =
    scene?.officers ??
    proposersOf(armies).filter((one) => stage?.[one]?.then !== 'rest' || (stage[one].cues ?? []).length > 0);
  return active.length === 1 && active[0] === seat;
}

/** The time that an officer wanted. A record from another program has none. */
export function wantedTimeOf(header: object, officer: Proposer): string | null {
  const wish: unknown = (header as Partial<GameHeader>).wishes?.[officer];
  return typeof wish === 'string' ? wish : null;
}
