/** What viewers see of a record, by the engine's fog alone. */
import { evolve, newGame, newRedactor } from '#shared/engine/game/evolve.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import type { Viewer, ViewEvent } from '#shared/engine/game/redact.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import type { LiveRecord } from './live-record.ts';

export function redacted({ header, events }: Omit<LiveRecord, 'text'>, viewer: Viewer): readonly ViewEvent[] {
  const protocol = protocolIn(PROTOCOLS, header);
  const state = newGame(protocol, header);
  const redact = newRedactor(protocol, state.referee);
  const log: ViewEvent[] = [];
  for (const event of events) {
    const seen = redact(event, viewer);
    if (seen !== null) log.push(seen);
    evolve(protocol, state, event);
  }
  return log;
}
