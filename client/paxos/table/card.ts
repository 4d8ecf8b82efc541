/** Decides which card a player's table shows. It shows one card at a time. */
import type { PlayerCommand } from '../../../shared/paxos/play/commands.ts';
import type { PlayerView } from '../../../shared/paxos/play/view.ts';
import { isRequest } from '../../../shared/paxos/letters.ts';
import { isAcceptor, quorumOf } from '../../../shared/game/seats.ts';
import { isConfirmed } from '../lessons/next-step.ts';
import { hasReply, isReply, type Round } from './rounds.ts';
import type { InLetter } from '../player-game.ts';

export type Card = 'letter' | 'paperwork' | 'order' | 'announce' | 'notebook' | 'sealed' | 'write' | 'wait';

interface Table {
  readonly view: PlayerView;
  /** What the lesson or the rules ask for now. */
  readonly asked: PlayerCommand | null;
  /** The closing moves can be made with one press. */
  readonly closes: boolean;
  /** A scene says whose turn it is, so the table offers no moves of its own accord. */
  readonly directed: boolean;
  /** There is nothing to do but wait. */
  readonly waits: boolean;
  readonly open: InLetter | null;
  /** The number of letters that the player must open before writing. */
  readonly sealed: number;
  /** An officer's rounds, newest first. */
  readonly rounds: readonly Round[];
  /** The officer has asked to write a letter. */
  readonly writes: boolean;
  /** A draft exists. */
  readonly drafted: boolean;
}

export function cardOn(table: Table): Card {
  const { view, asked, closes, directed, waits, open, sealed, rounds, writes, drafted } = table;
  if (view.down) return 'wait';
  // An officer's replies need no card: they are shown beside the next form.
  if (open !== null && !isReply(open.letter)) return 'letter';
  if (writes) return 'write';
  if (closes) return 'paperwork';
  if (view.ends !== null && view.order === undefined) return 'order';
  if (drafted && !directed) return 'write';
  const wanted = asked === null ? null : cardFor(asked, view);
  if (wanted !== null) return wanted;
  if (sealed > 0) return 'sealed';
  if (directed) return 'wait';
  if (hasOrderLeft(view)) return 'order';
  if (waits || isAcceptor(view.seat)) return 'wait';
  // Announcements have no replies to show side by side.
  if (view.header.letters === 'announcements') return 'write';
  const [last] = rounds;
  const isSilent = last === undefined ? view.sent.length > 0 : !hasReply(last);
  return isSilent ? 'wait' : 'write';
}

/** True if the player has not given an order, but has claimed, been told, or sufficiently confirmed a time. */
function hasOrderLeft(view: PlayerView): boolean {
  const isReady =
    view.header.letters === 'announcements' ? isConfirmed(view) : view.claims.length + view.knowledge.told.size > 0;
  return isReady && view.order === undefined;
}

function cardFor({ type }: PlayerCommand, { seat }: PlayerView): Card | null {
  switch (type) {
    case 'order':
      return 'order';
    case 'write':
      return 'notebook';
    case 'announce':
      return isAcceptor(seat) ? 'announce' : 'write';
    case 'prepare':
    case 'accept':
    case 'claim':
      return 'write';
    // The player must open the letter first.
    case 'answer':
      return null;
  }
}

/** True if the player is writing and has all the needed replies. A new letter can then wait. */
export function isBusy(card: Card, [last]: readonly Round[]): boolean {
  if (card !== 'write') return card === 'announce' || card === 'notebook' || card === 'order';
  if (last === undefined) return true;
  const agreed = last.places.filter(({ reply }) => reply !== null && reply.kind !== 'reject');
  return agreed.length >= quorumOf(last.places.length);
}

/** The next letter to handle: an unopened letter, or an unanswered request. */
export function nextLetter(letters: readonly InLetter[]): InLetter | null {
  return letters.findLast(({ letter, opened, answered }) => !opened || (isRequest(letter) && !answered)) ?? null;
}
