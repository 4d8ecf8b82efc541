/** Which step of the pseudocode a player is carrying out. It follows from their own view and their card alone. */
import type { PlayerView } from '../../../shared/paxos/play/view.ts';
import { decisionAt } from '../../../shared/lessons/decisions.ts';
import type { Act } from '../../../shared/paxos/lessons/decisions.ts';
import type { Decision } from '../../../shared/lessons/lesson.ts';
import { isRequest, type Letter } from '../../../shared/paxos/letters.ts';
import type { Step } from '../words/plan-steps.ts';
import type { Card } from './card.ts';
import type { Kind } from './compose-sheet.ts';

interface Table {
  readonly view: PlayerView;
  readonly card: Card;
  /** The open letter. */
  readonly letter: Letter | null;
  /** The kind of move that the officer's form is for. */
  readonly kind: Kind | null;
  readonly decisions: readonly Decision[];
}

/** The line would give a marked decision away, so it is `withheld` until the move has been made. */
export function stepAtTable(table: Table): Step | 'withheld' | null {
  const { view, card, letter, kind, decisions } = table;
  if (decisionAt(decisions, view.seat, actAt(table)) !== -1) return 'withheld';
  switch (card) {
    case 'letter':
      return letter === null ? null : `on-${letter.kind}`;
    case 'write':
      return kind;
    case 'notebook':
      return 'write';
    case 'paperwork':
      return 'claim';
    case 'announce':
    case 'order':
      return card;
    // A sealed letter's kind is unknown to the player.
    case 'sealed':
      return null;
    case 'wait':
      return view.down ? null : lastStep(view);
  }
}

/** The move that the card asks for, if it is of a kind that can be a decision. */
function actAt({ view, card, letter, kind }: Table): Act | null {
  if (card === 'letter' && letter !== null && isRequest(letter)) {
    return view.received.get(letter.id)?.answered === true ? null : { act: `answer-${letter.kind}`, n: letter.n };
  }
  if (card !== 'write' || kind === null || kind === 'announce') return null;
  return { act: kind, n: view.highestSeen + (kind === 'prepare' ? 1 : 0) };
}

/** The player's last move, or the wait for promises that follows a prepare. */
function lastStep({ sent, received }: PlayerView): Step | null {
  const last = sent.at(-1);
  if (last === undefined) return null;
  if (last.kind === 'prepare') return 'on-promise';
  if (last.kind === 'accept' || last.kind === 'announce') return last.kind;
  if (last.kind !== 'reject') return last.kind === 'promise' ? 'on-prepare' : 'on-accept';
  const request = [...received.values()].findLast(
    ({ letter, answered }) => answered && isRequest(letter) && letter.from === last.to && letter.n === last.n,
  );
  return request === undefined ? null : `on-${request.letter.kind}`;
}
