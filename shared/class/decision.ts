/** What a class's commands are decided from, and what a decision is. */
import type { ClassRefusal } from './commands.ts';
import type { ClassEvent, Moment, GroundTruth } from './events.ts';
import type { Opening } from './discussion.ts';
import type { ClassState } from './state.ts';

export type ClassDecision =
  | { readonly ok: true; readonly events: readonly ClassEvent[] }
  | { readonly ok: false; readonly code: ClassRefusal };

export const done = (...events: ClassEvent[]): ClassDecision => ({ ok: true, events });
export const refuse = (code: ClassRefusal): ClassDecision => ({ ok: false, code });
/** The events of a decision that may be skipped if it is refused. */
export const eventsOf = (decision: ClassDecision): readonly ClassEvent[] => (decision.ok ? decision.events : []);

/** The context of a decision: the current state of the class's rooms. */
export interface DecisionContext {
  /** The codes of rooms that were opened for this command, `newRoomsFor` of them. */
  readonly fresh: readonly string[];
  /** Rooms where a game is on. */
  readonly playing: ReadonlySet<string>;
  /** The ground truth of each of these rooms. It is costly, so it is computed on demand. */
  readonly truths: Readonly<Record<string, () => GroundTruth>>;
  /** The current position of each of these games. */
  readonly moments: Readonly<Record<string, Moment>>;
  /** The subject of the next discussion, for a command that opens one. */
  readonly subject?: Opening;
  /** For `remove`: the student's pseudonyms in homework. */
  readonly people?: readonly string[];
  /** For `correct-key`: the class with that meeting's shelved answers. */
  readonly recalled?: ClassState;
  /** Milliseconds since 1970. */
  readonly now: number;
}
