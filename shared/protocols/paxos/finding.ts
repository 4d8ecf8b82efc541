import { isRain } from '../../engine/game/events.ts';
import type { ProtocolEvent } from './events.ts';
import type * as Engine from '../../engine/game/verdict.ts';
import type { RuleId } from './rules.ts';
import type { Seat } from '../../engine/game/seats.ts';

export type Finding = Engine.Finding<RuleId>;
export type Violation = Engine.Violation<RuleId>;

/** Whether a finding follows from rain, which erased the notebooks of the `ruined`, and so is nobody's fault. */
export function isExcused({ root }: Finding, event: ProtocolEvent, ruined: ReadonlySet<Seat>): boolean {
  return isRain(event) || (!root && 'by' in event && ruined.has(event.by));
}
