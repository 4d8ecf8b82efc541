import type { Warning } from '#shared/engine/game/verdict.ts';
import { messageFor } from './by-id.ts';

/** A move that the referee objects to, with the numbers and times that make it wrong. */
export interface WrongMove extends Pick<Warning, 'sentence' | 'facts'> {
  /** Where it was made, in a game of several decisions. */
  readonly part?: string | undefined;
}

/**
 * A phrase that names nobody, such as "accepting #1 07:00 after promising #3". Undefined for a sentence that only
 * another release knows.
 */
export function wrongMoveWords({ sentence, facts }: WrongMove): string | undefined {
  return messageFor(`wrong_move_${sentence}`, facts);
}
