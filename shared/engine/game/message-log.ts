/** What physically exists in a game: its letters, who holds them, which seats are down, and whether the game is over. */
import type { Seat } from './seats.ts';

/** What the engine reads of a letter. Its kinds and its other fields belong to the protocol. */
export interface Letter {
  readonly id: string;
  readonly from: Seat;
  readonly to: Seat;
  readonly kind: string;
}

export interface ReplyLetter extends Letter {
  readonly re: string;
}

/** Changed in place by the fold that owns it. */
export interface MessageLog<L extends Letter = Letter> {
  readonly armies: number;
  readonly letters: Map<string, L>;
  /** The ids of the letters that have not arrived. */
  readonly undelivered: Set<string>;
  /** The ids of the letters that arrived, and were then lost in a raid on their recipient. */
  readonly burnt: Set<string>;
  /** For each seat that has been raided: the ids delivered to it since. A later raid then needs no search. */
  readonly sinceRaid: Map<Seat, string[]>;
  readonly down: Set<Seat>;
  ended: boolean;
}

export function newMessageLog<L extends Letter>(armies: number): MessageLog<L> {
  return {
    armies,
    letters: new Map(),
    undelivered: new Set(),
    burnt: new Set(),
    sinceRaid: new Map(),
    down: new Set(),
    ended: false,
  };
}

export function letterOf<L extends Letter>(messages: MessageLog<L>, id: string): L | null {
  return messages.letters.get(id) ?? null;
}

/** A burnt letter still counts as delivered. */
export function isDelivered({ letters, undelivered }: MessageLog, id: string): boolean {
  return letters.has(id) && !undelivered.has(id);
}

export function addLetter<L extends Letter>({ letters, undelivered }: MessageLog<L>, letter: L): void {
  letters.set(letter.id, letter);
  undelivered.add(letter.id);
}

type Change<L> =
  | { readonly type: 'sent'; readonly letter: L }
  | { readonly type: 'answered'; readonly reply: L | null }
  | { readonly type: 'delivered'; readonly letter: string }
  | { readonly type: 'crashed' | 'recovered'; readonly seat: Seat }
  | { readonly type: 'ended' };

/** Carries out an event that is possible (see possible.ts). Events of other types change nothing. */
export function addToLog<L extends Letter>(messages: MessageLog<L>, any: { readonly type: string }): void {
  const event = any as Change<L>;
  switch (event.type) {
    case 'sent':
      return addLetter(messages, event.letter);
    case 'answered':
      return event.reply === null ? undefined : addLetter(messages, event.reply);
    case 'delivered':
      return deliver(messages, event.letter);
    case 'crashed':
      return raid(messages, event.seat);
    case 'recovered':
      messages.down.delete(event.seat);
      return;
    case 'ended':
      messages.ended = true;
  }
}

function deliver({ letters, undelivered, burnt, sinceRaid }: MessageLog, id: string): void {
  undelivered.delete(id);
  if (sinceRaid.size === 0) return;
  // A copy replaces a burnt letter.
  burnt.delete(id);
  const letter = letters.get(id);
  if (letter !== undefined) sinceRaid.get(letter.to)?.push(id);
}

function raid({ letters, undelivered, burnt, sinceRaid, down }: MessageLog, seat: Seat): void {
  const held =
    sinceRaid.get(seat) ??
    [...letters.values()].flatMap(({ id, to }) => (to === seat && !undelivered.has(id) ? [id] : []));
  for (const id of held) burnt.add(id);
  sinceRaid.set(seat, []);
  down.add(seat);
}
