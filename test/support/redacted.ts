/** What viewers see of a record, by `redact` alone. */
import { redact, type ViewEvent, redactionContext } from '../../shared/paxos/play/redact.ts';
import type { Viewer } from '../../shared/game/redact.ts';
import { evolve, newGame } from '../../shared/paxos/play/game.ts';
import type { LiveRecord } from './live-record.ts';

export function redacted({ header, events }: Omit<LiveRecord, 'text'>, viewer: Viewer): readonly ViewEvent[] {
  const state = newGame(header);
  const around = redactionContext(state.referee);
  const log: ViewEvent[] = [];
  for (const event of events) {
    const seen = redact(event, viewer, around);
    if (seen !== null) log.push(seen);
    evolve(state, event);
  }
  return log;
}
