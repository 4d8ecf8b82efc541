/** What the judge says of a whole record (SPEC.md, "The judge"). A public format: one line of JSON for each record. */
import type { Acceptor, Seat } from '#shared/engine/game/seats.ts';
import type { Quadrant } from '#shared/engine/game/verdict.ts';
import type { Pair } from '../letters.ts';
import type { RuleId } from '../rules.ts';
import type { Violation } from '../finding.ts';

/** A value, and the seq of the event since which it applies. */
export interface ValueSince {
  readonly value: string;
  readonly seq: number;
}

export interface ChosenPair extends Pair {
  /** The vote that completed a quorum. */
  readonly seq: number;
}

export interface ArmyOutcome {
  readonly army: number;
  /** The last order: attack at …, or hold (null). */
  readonly value: string | null;
  /** True for a hold. True for an attack if one of the army's players knew or had been told the time. */
  readonly justified: boolean;
}

export interface BattleOutcome {
  readonly outcome: 'victory' | 'defeat' | 'stalemate';
  /** The time of the attack in a victory, otherwise null. */
  readonly value: string | null;
  /** True for a victory at a chosen time by armies that knew it or had been told. Any other victory is luck. */
  readonly earned: boolean;
  readonly armies: readonly ArmyOutcome[];
}

export type Outcome = 'consensus' | 'undecided' | 'broken';

export interface Verdict {
  readonly record: string;
  readonly protocol?: never;
  readonly outcome: Outcome;
  readonly quadrant: Quadrant;
  readonly chosen: readonly ChosenPair[];
  readonly knows: Readonly<Record<Seat, ValueSince | null>>;
  readonly told: Readonly<Record<Seat, ValueSince | null>>;
  readonly violations: readonly Violation[];
  /** Only for `broken`: the smallest set of root unsafe violations whose repair gives agreement. */
  readonly blame: readonly Violation[];
  readonly battle: BattleOutcome;
}

export interface TimelineEntry {
  readonly seq: number;
  readonly duty: Readonly<Record<Acceptor, { readonly promised: number; readonly accepted: Pair | null }>>;
  readonly chosen: readonly string[];
  /** The choosable values, sorted. "open" comes last if any value may still be chosen. */
  readonly choosable: readonly string[];
  readonly knows: Readonly<Record<Seat, string | null>>;
  readonly violations: readonly RuleId[];
}
