/** The headers of a night of the march, and the constants that all nights share. Times are milliseconds of game time. */
import * as Engine from '#shared/engine/game/header.ts';
import { isProposer, proposerOf, quorumOf, type Proposer, type Seat } from '#shared/engine/game/seats.ts';
import type { NightId, Settings } from './outline.ts';

export type ClockSetting = NonNullable<Settings['clock']>;

/** How many times longer everyone is given at each pace, before a bot resends, takes a fort over or covers a seat. */
export const PATIENCE_FACTOR: Readonly<Record<ClockSetting, number>> = { brisk: 1, relaxed: 2, none: 5 };

/** A messenger who hasn't returned after this long is replaced. */
export const MESSENGER_TIMEOUT_MS = 15_000;
export const HORSE_REST_MS = 12_000;
export const RAID_MS = 8000;
export const SIGNAL_COOLDOWN_MS = 3000;
/** Accusations are allowed from this time on. An earlier vote would be a blind guess. */
export const ACCUSE_FROM_MS = 75_000;
/** The time to talk and vote, if the clock runs out with the turncoat still at large. */
export const COUNCIL_MS = 60_000;
/** The game outlasts its clock by this much, so that the announcements of a last order can arrive. */
export const ANNOUNCE_GRACE_MS = 3000;

/** How many messengers an officer has: enough to work on two forts, with one to spare. */
export const messengersPerOfficer = (armies: number): number => 2 * quorumOf(armies) + 1;

/** What everyone may know about the night. */
export interface MarchRules {
  readonly night: NightId;
  readonly forts: number;
  /** How many forts in a row earn the first star, and how many the second. */
  readonly goals: readonly [number, number];
  readonly clock: ClockSetting;
  /** Missing in a night of the first edition, which can be judged and replayed, but not played. */
  readonly edition?: 2;
}

export const hasLongLetters = ({ night }: Pick<MarchRules, 'night'>): boolean =>
  night === 'raids' || night === 'turncoat';

interface Planned {
  readonly seat: Seat;
  readonly at: number;
}

interface Spell extends Planned {
  readonly until: number;
}

export interface NightPlot {
  /** The seed of the vanguard, the wishes, the floods and the raids. Players learn it at dawn. */
  readonly road: string;
  readonly march: MarchRules;
  /** For each fort, each officer's wish. */
  readonly wishes: readonly Readonly<Record<Proposer, string>>[];
  readonly raids: readonly Spell[];
  /** The storm floods one general's road after another, and no messenger gets through on foot. */
  readonly floods: readonly Spell[];
  readonly turncoat: Planned | null;
}

export interface MarchHeader extends Engine.GameHeader, NightPlot {}

export interface PlayerHeader extends Engine.PlayerHeader {
  readonly march: MarchRules;
  /** An officer's wish for each fort. Empty for everyone else. */
  readonly wishes: readonly string[];
}

export function playerHeader(header: MarchHeader, seat: Seat | null): PlayerHeader {
  const wishes = seat !== null && isProposer(seat) ? header.wishes.flatMap((wish) => wish[seat] ?? []) : [];
  return Engine.playerHeaderWith(header, { march: header.march, wishes });
}

export type MarchSetup = Pick<PlayerHeader, 'armies' | 'march'>;

/** Forts are numbered from 1. */
export const fortNumbers = ({ forts }: Pick<MarchRules, 'forts'>): readonly number[] =>
  Array.from({ length: forts }, (_, i) => i + 1);

/** The officer who starts with this fort. Null for the first night's citadel, which they all race for. */
export function fortOwner(
  { armies, march }: { readonly armies: number; readonly march: Pick<MarchRules, 'night' | 'forts'> },
  fort: number,
): Proposer | null {
  return march.night === 'first' && fort === march.forts ? null : proposerOf(((fort - 1) % armies) + 1);
}

export function atFort<T>(byFort: readonly T[], fort: number): T {
  const found = byFort[fort - 1];
  if (found === undefined) throw new RangeError(`the road has no fort ${fort}`);
  return found;
}

/** The header fields that make a fort an ordinary game of Paxos. Its id is the night's, then a dot and the fort's number. */
export function fortHeaderFields({ id, armies, level }: Pick<PlayerHeader, 'id' | 'armies' | 'level'>, fort: number) {
  const format = Engine.RECORD_FORMAT;
  return { format, id: `${id}.${fort}`, armies, acceptRule: 'textbook', tent: 'separate', level } as const;
}
