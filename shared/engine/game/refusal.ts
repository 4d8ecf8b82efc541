import type { RecordErrorCode } from './record-error.ts';

/** The reason why a command is refused. It is a value with a stable code, never an exception. It is not logged. */
export interface Refusal {
  readonly code: RefusalCode;
  readonly params: Readonly<Record<string, string | number>>;
}

export type RefusalCode =
  /** The act belongs to another role: an officer cannot answer, a player cannot pause. */
  | 'not-your-act'
  | 'paused'
  | 'not-paused'
  | 'dawn-called'
  /** At the guided level a wrong act is blocked; `rule` is the id that it would break. */
  | 'blocked'
  /** The proposal number is so far above the player's highest known one that others might never outbid it. `most` is the limit. */
  | 'number-too-high'
  | 'bad-addressees'
  /** A letter named as evidence that this officer does not hold. */
  | 'evidence-not-held'
  | 'no-messenger'
  | 'no-catches'
  /** In a campaign, an officer has to wait `seconds` before sending this. */
  | 'too-soon'
  /** On the march, the officer has only `home` messengers at hand. */
  | 'too-few-messengers'
  /** On the march, a long letter repeats a fort, or its answer mixes two letters. */
  | 'bad-envelope'
  /** Acts that SPEC.md calls impossible, and fields of the wrong shape. */
  | RecordErrorCode;
