/** The input of a replay: a whole session, or one player's view of it. */
import type { Setting } from '../../shared/game/header.ts';
import { protocolIdOf } from '../../shared/game/protocol-id.ts';
import type { RecordError } from '../../shared/game/record-error.ts';
import type { SessionRecord } from '../../shared/game/record.ts';
import type { Seat } from '../../shared/game/seats.ts';
import { readRecord, protocolOfRecord } from '../../shared/judge/judge.ts';
import { loadProtocol, outlineOf, LOCATED } from '../../shared/protocols.ts';
import type { PlayerLog } from '../../shared/replay/perspective.ts';
import type { SessionIndex } from '../../shared/replay/session-index.ts';
import type { StoredBody } from '../library/stored-session.ts';
import { pagePart, pagePartOf } from '../protocols.ts';

export interface FullSession {
  readonly kind: 'record';
  /** The original text, for saving, sharing or forking. */
  readonly text: string;
  readonly record: SessionRecord;
  readonly index: SessionIndex;
}

export interface OwnSession {
  readonly kind: 'own';
  readonly log: PlayerLog;
}

export type Session = FullSession | OwnSession;

export type Opened =
  | { readonly ok: true; readonly session: Session }
  | { readonly ok: false; readonly flaw: RecordError };

/** Loads what the session's protocol needs for a replay, all at once, and then reads the session. */
export async function openBody(body: StoredBody): Promise<Opened> {
  const id = body.kind === 'own' ? protocolIdOf(body.log.header) : protocolOfRecord(LOCATED, body.text)?.outline.id;
  const named = id === undefined ? null : { protocol: id };
  if (named !== null) await Promise.all([loadProtocol(named), pagePart(named, 'diagram'), pagePart(named, 'replay')]);
  return readBody(body);
}

export function readBody(body: StoredBody): Opened {
  if (body.kind === 'own') return { ok: true, session: { kind: 'own', log: body.log } };
  const read = readRecord(LOCATED, body.text);
  if (!read.ok) return read;
  const { record } = read;
  const index = pagePartOf(record.header, 'replay').index(record);
  return { ok: true, session: { kind: 'record', text: body.text, record, index } };
}

export const settingOf = (session: Session): Setting => (session.kind === 'own' ? session.log : session.record).header;

export function seatsIn(session: Session): readonly Seat[] {
  const setting = settingOf(session);
  return outlineOf(setting).seats(setting.armies);
}

/** The seq and game time of each event, for the playhead. */
export function stampsOf(session: Session): readonly { readonly seq: number; readonly at: number }[] {
  return session.kind === 'record' ? session.index.events : session.log.events.map(({ at }, i) => ({ seq: i + 1, at }));
}
