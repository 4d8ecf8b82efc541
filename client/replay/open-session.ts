/** The input of a replay: a whole session, or one player's view of it. */
import { readRecord, type SessionRecord } from '../../shared/paxos/play/record.ts';
import type { RecordError } from '../../shared/game/record-error.ts';
import type { Verdict } from '../../shared/paxos/judge/verdict.ts';
import { sessionIndexOf, type SessionIndex } from '../../shared/replay/session-index.ts';
import type { PlayerLog } from '../../shared/replay/perspective.ts';
import type { StoredBody } from '../library/stored-session.ts';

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
  /** The server's verdict on the whole game, sent when the game ended. */
  readonly verdict: Verdict | null;
}

export type Session = FullSession | OwnSession;

export type Opened =
  | { readonly ok: true; readonly session: Session }
  | { readonly ok: false; readonly flaw: RecordError };

export function openBody(body: StoredBody): Opened {
  if (body.kind === 'own') {
    return { ok: true, session: { kind: 'own', log: body.log, verdict: body.verdict?.verdict ?? null } };
  }
  const read = readRecord(body.text);
  if (!read.ok) return read;
  const { record } = read;
  return { ok: true, session: { kind: 'record', text: body.text, record, index: sessionIndexOf(record) } };
}

/** The seq and game time of each event, for the playhead. */
export function stampsOf(session: Session): readonly { readonly seq: number; readonly at: number }[] {
  return session.kind === 'record' ? session.index.events : session.log.events.map(({ at }, i) => ({ seq: i + 1, at }));
}
