/** The forts of a finished night. Only the night is stored, and a fort's game is taken out of it when it is needed. */
import { writeRecord } from '#shared/engine/game/record.ts';
import { m } from '#messages';
import type { StoredBody } from '../library/stored-session.ts';
import { openSession, settingOf, type ReplayProtocols, type Session } from './open-session.ts';
import { fortEventsIn } from './road-part.ts';

/** Empty for an ordinary game. */
export const fortNames = (night: Session): readonly string[] => night.protocol.road?.names(settingOf(night)) ?? [];

/** Null if the night has no such fort. */
export function fortBody(night: Session, fort: number): StoredBody | null {
  const { road } = night.protocol;
  if (road === undefined || fortNames(night)[fort - 1] === undefined) return null;
  if (night.kind === 'record') {
    const record = night.protocol.instances(night.record)[fort - 1];
    return record === undefined ? null : { kind: 'record', text: writeRecord(record) };
  }
  const { header, seat, events } = night.log;
  return {
    kind: 'own',
    log: { header: road.headerOf(header, fort), seat, events: fortEventsIn(road, events, fort) },
    verdict: null,
  };
}

export async function fortSession(protocols: ReplayProtocols, night: Session, fort: number): Promise<Session | null> {
  const body = fortBody(night, fort);
  const opened = body && (await openSession(protocols, body));
  return opened?.ok === true ? opened.session : null;
}

/** The fort of one of the night's events, and the event's number there. Null unless it belongs to exactly one. */
export function fortEventOf(night: Session, seq: number): { readonly fort: number; readonly seq: number } | null {
  const { road } = night.protocol;
  const events: readonly { readonly type: string }[] = (night.kind === 'own' ? night.log : night.record).events;
  const event = events[seq - 1];
  const fort = event && road?.fortOf(event);
  return road && typeof fort === 'number' ? { fort, seq: fortEventsIn(road, events.slice(0, seq), fort).length } : null;
}

/** Puts a fort's name before its night's. Any other game keeps its name. */
export function withFortName(name: string, session: Session): string {
  const fort = session.protocol.replay?.fortName?.(settingOf(session));
  return fort ? m.fort_title({ fort, name }) : name;
}
