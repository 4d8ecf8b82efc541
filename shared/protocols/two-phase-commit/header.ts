/** The header of a game of two-phase commit, and each general's secret: whether its army is ready. */
import { randomStreamOf, sha256 } from '../../engine/game/chance.ts';
import * as Engine from '../../engine/game/header.ts';
import { acceptorsOf, armyOf, isAcceptor, type Seat } from '../../engine/game/seats.ts';
import type { SettingsOf } from '../../engine/game/setting-table.ts';
import type { outline } from './outline.ts';

export type Settings = SettingsOf<typeof outline.settings>;

export interface GameHeader extends Engine.GameHeader, Settings {}

export interface PlayerHeader extends Engine.PlayerHeader {
  /** Whether this general's army is ready. Null for the officer, for those who hold no seat, and if a record doesn't say. */
  readonly ready: boolean | null;
}

/** The share of dealt games in which every army is ready, whatever their number. */
const ALL_READY = 2 / 3;

export function readinessOf({ armies, seed, ready }: GameHeader): readonly boolean[] {
  return acceptorsOf(armies).map(
    (seat, i) => ready?.[i] ?? randomStreamOf(seed, `ready ${seat}`, sha256).draw() < ALL_READY ** (1 / armies),
  );
}

export function playerHeader(header: GameHeader, seat: Seat | null): PlayerHeader {
  // A record from another program may not say who was ready.
  const isDealt = 'seed' in (header as object) || header.ready !== undefined;
  const ready = isDealt && seat !== null && isAcceptor(seat) ? (readinessOf(header)[armyOf(seat) - 1] ?? null) : null;
  return Engine.playerHeaderWith(header, { ready });
}
