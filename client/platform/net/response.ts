import type { RecordErrorCode } from '#shared/engine/game/record-error.ts';
import type { WireRefusal } from '#shared/wire/refusal.ts';
import type { RequestName } from '#shared/wire/schemas.ts';
import type { Answer } from '#shared/wire/wire.ts';

/** The client creates this result itself. The request may or may not have been carried out. */
export interface Offline {
  readonly ok: false;
  readonly code: 'offline';
  readonly params: Readonly<Record<string, never>>;
}

export const OFFLINE: Offline = { ok: false, code: 'offline', params: {} };

export type Reply<Name extends RequestName> = Answer<Name> | Offline;

/** Refusal codes that share their texts with record errors. In a room, the two excluded codes mean something else. */
type FlawRefusal = Exclude<RecordErrorCode, 'unknown-seat' | 'letter-unknown'>;
export type ClientRefusalCode = Exclude<WireRefusal, FlawRefusal> | Offline['code'];
