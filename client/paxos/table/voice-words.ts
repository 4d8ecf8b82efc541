/** The table's texts for the next step and for sent commands. Each call reads the current language. */
import type { PlayerCommand } from '../../../shared/paxos/play/commands.ts';
import type { PlayerView } from '../../../shared/paxos/play/view.ts';
import { firstKnownAt } from '../../../shared/paxos/knowledge.ts';
import type { Letter } from '../../../shared/paxos/letters.ts';
import { isAcceptor } from '../../../shared/game/seats.ts';
import { m } from '../../i18n/generated/messages.js';
import type { NextStep } from '../lessons/next-step.ts';
import { seatLabel } from '../../words/judge.ts';
import { letterWords } from '../words/letters.ts';
import type { Card } from './card.ts';
import { hasFailed, type Round } from './rounds.ts';
import type { InLetter } from '../player-game.ts';

interface Moment {
  readonly card: Card;
  readonly step: NextStep | null;
  /** The command that this seat's part in the lesson asks for. */
  readonly part: PlayerCommand | null;
  readonly view: PlayerView;
  /** The next letter to open. */
  readonly sealed: Letter | null;
  /** The officer's latest round. */
  readonly round: Round | null;
  /** The officer's form is for another kind of move than the one that is asked for. */
  readonly strays: boolean;
}

/** The heading. The lesson's text takes priority; otherwise the text depends on the card. */
export function voiceWords({ card, step, part, view, sealed, round, strays }: Moment): string {
  // An open letter shows its own question.
  if (card === 'letter') return '';
  if (card === 'paperwork') {
    const known = firstKnownAt(view.knowledge.known);
    const value = (known ?? firstKnownAt(view.knowledge.told))?.value ?? '';
    return known === null ? m.paperwork_told({ value }) : m.paperwork_known({ value });
  }
  // The player has turned to another kind of letter than the one that the prompt is about.
  if (card === 'write' && strays) return m.table_what_now();
  if (card === 'order' && view.ends !== null) return m.order_dawn();
  if (card === 'sealed' && sealed !== null) return m.table_has_written({ who: seatLabel(sealed.from) });
  // The cards' texts mention proposals, but a game with announcements only has none.
  const alone = view.header.letters === 'announcements';
  if (step !== null && (alone || part !== null || step.help !== null || step.button !== null)) return step.words;
  if (card === 'order') return m.order_heading();
  if (step?.kind === 'wait') return step.words;
  if (card === 'wait') return isAcceptor(view.seat) ? m.lesson_wait_letters() : m.table_under_way();
  if (round === null) return m.table_first_letter();
  const mayPropose = round.letter.kind === 'prepare' && !hasFailed(round);
  return mayPropose ? m.table_which_time({ n: round.letter.n }) : m.table_what_now();
}

/** Tells screen readers what was sent. */
export function partingWords(command: PlayerCommand, letters: readonly InLetter[]): string {
  switch (command.type) {
    case 'prepare':
    case 'accept': {
      const count = command.to.length;
      return m.compose_sent({ messengers: m.compose_messengers({ count }) });
    }
    case 'announce':
      return m.announce_sent({ value: command.value });
    case 'claim':
      return m.compose_claimed();
    // The table already shows the current order.
    case 'order':
      return '';
    case 'write':
      return m.general_written();
    case 'answer': {
      const reply = letters.find(({ letter }) => letter.id === command.re)?.reply ?? null;
      const silent = command.reply === null || reply === null;
      return silent ? m.general_written() : m.general_sealed({ reply: letterWords(reply) });
    }
  }
}
