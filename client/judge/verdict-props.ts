import type { Seat } from '../../shared/game/seats.ts';
import type { Verdict } from '../../shared/game/verdict.ts';

/** What a protocol's sheet with the whole verdict is given. */
export interface VerdictProps<V = Verdict> {
  verdict: V;
  /** The level of the parent heading. */
  under: number;
  /** The seat whose own violations are already shown above. They are not repeated. */
  own?: Seat | null;
  inLesson?: boolean;
}
