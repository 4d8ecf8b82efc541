/** A player's received letters, newest first, with the state of each. */
import type { PlayerView } from '../../shared/game/view.ts';
import type { Letter } from '../../shared/game/message-log.ts';
import { m } from '../i18n/generated/messages.js';
import type { Words } from '../words/protocol-words.ts';

export interface InLetter<L = Letter> {
  readonly letter: L;
  readonly arrivals: number;
  readonly opened: boolean;
  /** The player has answered it, with a reply or with only a notebook entry. */
  readonly answered: boolean;
  /** The last reply to it. */
  readonly reply: L | null;
}

export function inboxOf<L extends Letter>(
  { received, sent }: PlayerView<L>,
  isOpened: (id: string) => boolean,
): readonly InLetter<L>[] {
  const replies = new Map(sent.flatMap((reply) => ('re' in reply ? [[reply.re, reply]] : [])));
  return [...received.values()]
    .map(({ letter, arrivals, answered }) => ({
      letter,
      arrivals,
      answered,
      // The answer may have come from another device, or from a bot in this seat.
      opened: answered || isOpened(letter.id),
      reply: replies.get(letter.id) ?? null,
    }))
    .reverse();
}

/** `due`: the letter calls for an answer. */
export function stateWords({ opened, answered, reply }: InLetter, due: boolean, words: Words): string {
  if (!opened) return m.general_state_sealed();
  if (reply !== null) return m.general_state_replied({ reply: words.kind(reply) });
  if (answered) return m.general_state_silent();
  return due ? m.general_state_waiting() : m.general_state_read();
}
