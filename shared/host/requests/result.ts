import type { Refused } from '../../wire/refusal.ts';
import type { RequestName } from '../../wire/schemas.ts';
import type { Answer } from '../../wire/wire.ts';
import type { RawJson } from '../base/json-text.ts';

/** `RawJson` is an answer that is JSON text already. */
export type HandlerReply<Name extends RequestName> = Answer<Name> | RawJson;

/**
 * Sends the response itself, at the exact moment when a command is durable or a log is complete. So the response
 * precedes every frame that follows from it, and no event is sent twice. It may return a promise for work after the
 * response.
 */
export type Responder<Given> = (respond: (answer: Given) => void) => Promise<void> | void;

export type Result<Name extends RequestName> = HandlerReply<Name> | Responder<HandlerReply<Name>>;

export function sendResult<Name extends RequestName>(
  result: Result<Name>,
  respond: (answer: HandlerReply<Name>) => void,
): Promise<void> | void {
  if (typeof result === 'function') return result(respond);
  respond(result);
}

/** Responds with success or the refusal as soon as the command's outcome is certain. */
export function respondTo(
  command: (answer: (refusal: Refused | null) => void) => Promise<void> | void,
): Responder<{ readonly ok: true } | Refused> {
  return (respond) =>
    command((refusal) => {
      respond(refusal ?? { ok: true });
    });
}
