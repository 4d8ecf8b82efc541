/** A lesson's instructions for individual seats. Neither `decide` nor the referee reads them. */
import type { Seat } from '#shared/engine/game/seats.ts';
import type { RuleId } from '../rules.ts';

/** Today's lessons set only `breaks`. The other fields belong to the scripts of version-1 lessons, and are in their records. */
export interface SeatInstructions {
  /** The player in this seat is secretly told to break this rule. */
  readonly breaks?: RuleId;
  readonly cues?: readonly { readonly when: object | null; readonly do: { readonly type: string } }[];
  /** What a bot does after its last scripted act: play on honestly (the default), or do nothing more. */
  readonly then?: 'play' | 'rest';
  /** The highest number that this officer used before the game. */
  readonly used?: number;
}

export type InstructionsBySeat = Readonly<Record<Seat, SeatInstructions>>;
