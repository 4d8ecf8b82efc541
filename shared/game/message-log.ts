/** What physically exists in a game: its letters, who holds them, and whether the game is over. Owned by one fold. */
import type { ProtocolEvent } from '../paxos/events.ts';
import type { Letter } from '../paxos/letters.ts';

export interface MessageLog {
  readonly armies: number;
  readonly letters: Map<string, Letter>;
  /** Ids of those that never arrived. */
  readonly undelivered: Set<string>;
  ended: boolean;
}

export function newMessageLog(armies: number): MessageLog {
  return { armies, letters: new Map(), undelivered: new Set(), ended: false };
}

export function letterOf(messages: MessageLog, id: string): Letter | null {
  return messages.letters.get(id) ?? null;
}

export function isDelivered({ letters, undelivered }: MessageLog, id: string): boolean {
  return letters.has(id) && !undelivered.has(id);
}

export function addLetter({ letters, undelivered }: MessageLog, letter: Letter): void {
  letters.set(letter.id, letter);
  undelivered.add(letter.id);
}

/** Carries out an event that is possible (see possible.ts). */
export function addToLog(messages: MessageLog, event: ProtocolEvent): void {
  switch (event.type) {
    case 'sent':
      addLetter(messages, event.letter);
      return;
    case 'answered':
      if (event.reply !== null) addLetter(messages, event.reply);
      return;
    case 'delivered':
      messages.undelivered.delete(event.letter);
      return;
    case 'ended':
      messages.ended = true;
      return;
    case 'captured':
    case 'wrote':
    case 'claimed':
    case 'ordered':
  }
}
