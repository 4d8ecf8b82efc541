/** A messenger's progress. It moves at constant speed until it is due, unless it is held. */
import type { Messenger } from '../game/network.ts';
import type { Letter } from '../game/message-log.ts';

export interface MessengerProgress {
  readonly messenger: Messenger;
  readonly letter: Letter;
  /** At game time `since`, it had covered `gone` of its way (0 to 1). Then it moves at constant speed, unless held. */
  readonly since: number;
  readonly gone: number;
}

/** How far along its way (0 to 1) a messenger waits in a side line. */
const WAITS_AT = 0.45;

/** The progress of a messenger that departs, or that is diverted at its current position. */
export function startProgress(
  before: MessengerProgress | null,
  messenger: Messenger,
  letter: Letter,
  at: number,
): MessengerProgress {
  if (messenger.byHand === true) return { messenger, letter, since: at, gone: WAITS_AT };
  return { messenger, letter, since: at, gone: before === null ? 0 : progressAt(before, at) };
}

/** Whether a scene is holding the letter back before it sets out. The red army and the host only stop messengers on the way. */
export function isWaitingItsTurn(
  { messenger, gone }: MessengerProgress,
  { scene }: { readonly scene?: object },
): boolean {
  return scene !== undefined && messenger.due === null && gone === 0;
}

/** Whether somebody has stopped the messenger. One that merely waits for the reader of a side line isn't held. */
export const isHeld = ({ messenger }: MessengerProgress): boolean => messenger.due === null && !messenger.byHand;

/** A captured messenger never comes further than this. */
export const CAPTURED_AT = 0.8;

export function progressAt({ messenger: { due, fate }, since, gone }: MessengerProgress, now: number): number {
  if (due === null) return gone;
  const goal = fate === 'capture' ? Math.max(gone, CAPTURED_AT) : 1;
  const part = due <= since ? 1 : Math.min(1, Math.max(0, (now - since) / (due - since)));
  return gone + (goal - gone) * part;
}
