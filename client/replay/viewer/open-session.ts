import type { Setting } from '#shared/engine/game/header.ts';
import type { Outline } from '#shared/engine/game/outline.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import type { RecordError } from '#shared/engine/game/record-error.ts';
import type { SessionRecord } from '#shared/engine/game/record.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import { readRecord, protocolOfRecord } from '#shared/engine/judge/judge.ts';
import type { PlayerLog } from '#shared/engine/replay/perspective.ts';
import type { SessionIndex } from '#shared/engine/replay/session-index.ts';
import { viewerOf, type Lazy } from '../../platform/browser/lazy.svelte.ts';
import type { StoredBody } from '../library/stored-session.ts';
import { puzzleIdOfGame, replayPartForGame } from './plan-game.ts';
import type { ReplayProtocol } from './replay-part.ts';

export interface FullSession {
  readonly kind: 'record';
  readonly protocol: ReplayProtocol;
  /** The original text, for saving, sharing or forking. */
  readonly text: string;
  readonly record: SessionRecord;
  readonly index: SessionIndex;
}

export interface OwnSession {
  readonly kind: 'own';
  readonly protocol: ReplayProtocol;
  readonly log: PlayerLog;
}

export type Session = FullSession | OwnSession;

export type OpenSessionResult<S extends Session = Session> =
  | { readonly ok: true; readonly session: S }
  | { readonly ok: false; readonly flaw: RecordError };

export type ReplayProtocols = readonly {
  readonly outline: Outline;
  readonly viewer?: Lazy<ReplayProtocol>;
  readonly full: Lazy<ReplayProtocol>;
}[];

export async function openSession(protocols: ReplayProtocols, body: StoredBody): Promise<OpenSessionResult> {
  if (body.kind === 'record') return openRecord(protocols, body.text);
  const protocol = await viewerOf(protocolIn(protocols, body.log.header)).load();
  return { ok: true, session: { kind: 'own', protocol, log: body.log } };
}

/** Like `openSession`, for the text of a whole record. */
export async function openRecord(protocols: ReplayProtocols, text: string): Promise<OpenSessionResult<FullSession>> {
  const named = protocolOfRecord(protocols, text);
  if (named === undefined) return sessionFrom([], text);
  const opened = sessionFrom([await viewerOf(named).load()], text);
  // Only the full protocol has the puzzles, and can tell what is wrong with a puzzle's plan.
  const isPuzzle = opened.ok && puzzleIdOfGame(named.outline, opened.session.record.header) !== undefined;
  return isPuzzle ? sessionFrom([await named.full.load()], text) : opened;
}

/** Like `openRecord`, for a caller that has loaded the protocol already. */
export function sessionFrom(protocols: readonly ReplayProtocol[], text: string): OpenSessionResult<FullSession> {
  const read = readRecord(protocols, text);
  if (!read.ok) return read;
  const { record } = read;
  const protocol = protocolIn(protocols, record.header);
  const index = replayPartForGame(protocol, record.header).index(record);
  return { ok: true, session: { kind: 'record', protocol, text, record, index } };
}

export const settingOf = (session: Session): Setting => (session.kind === 'own' ? session.log : session.record).header;

export function sessionSeats(session: Session): readonly Seat[] {
  return session.protocol.outline.seats(settingOf(session).armies);
}
