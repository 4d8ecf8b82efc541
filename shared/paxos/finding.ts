import { isRain, type ProtocolEvent } from './events.ts';
import type { RuleId, Severity } from './rules.ts';
import type { Seat } from '../game/seats.ts';

/** One broken rule, said of an act. */
export interface Finding {
  readonly rule: RuleId;
  readonly severity: Severity;
  /** False when an earlier act spoiled the notebook that led here: then that one is the root. */
  readonly root: boolean;
}

/** A finding in its place. `by` is a seat, or "army i" for an order (X1). */
export interface Violation extends Finding {
  readonly seq: number;
  readonly by: Seat | `army ${number}`;
  /** The world erased a notebook, or this act follows from that. It is not held against the player. */
  readonly world?: true;
}

/** Nobody is charged with the rain, or with what follows from it. `ruined`: the generals whose notebooks it erased. */
export function isExcused({ root }: Finding, event: ProtocolEvent, ruined: ReadonlySet<Seat>): boolean {
  return isRain(event) || (!root && 'by' in event && ruined.has(event.by));
}
