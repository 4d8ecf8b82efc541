/** What a Paxos player knows, and what they can't know. Each call reads the current language, so callers redraw. */
import { isAcceptor, type Seat } from '../../../../shared/engine/game/seats.ts';
import { firstKnownAt } from '../../../../shared/protocols/paxos/knowledge.ts';
import { isRequest } from '../../../../shared/protocols/paxos/letters.ts';
import type { PlayerView } from '../../../../shared/protocols/paxos/play/view.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import type { Cast } from '../../../ui/words/protocol-words.ts';
import { listed } from '../../../ui/words/text.ts';
import { lettersOf } from './pins.ts';

export function knowledgeWords(view: PlayerView, { label }: Cast): { known: string; unknown: string } {
  const { seat, sent, notebook, knowledge } = view;
  // Finding the proof is an officer's own step, so it isn't given away.
  const proven = isAcceptor(seat) || view.claims.length > 0 ? firstKnownAt(knowledge.known) : null;
  const told = view.header.battle ? firstKnownAt(knowledge.told) : null;
  const chosen = proven === null ? told && m.wait_told(told) : m.wait_chosen(proven);
  if (isAcceptor(seat)) {
    const promised = notebook.promised > 0 ? m.wait_promised({ n: notebook.promised }) : '';
    const known = chosen ?? (notebook.accepted === null ? promised : m.wait_accepted(notebook.accepted));
    return { known, unknown: sent.length === 0 || knowledge.told.size > 0 ? '' : m.wait_general() };
  }
  const last = sent.findLast(isRequest);
  if (last === undefined) return { known: chosen ?? '', unknown: '' };
  const round = sent.filter((letter) => letter.kind === last.kind && letter.n === last.n);
  const replies = lettersOf(view).filter((letter) => 're' in letter && round.some(({ id }) => id === letter.re));
  const list = (seats: readonly Seat[]): string => listed([...new Set(seats)].sort().map(label));
  const who = list(replies.filter(({ kind }) => kind !== 'reject').map(({ from }) => from));
  const silent = list(round.map(({ to }) => to).filter((to) => !replies.some(({ from }) => from === to)));
  const agreed =
    last.kind === 'accept'
      ? m.wait_have_accepted({ who, value: last.value })
      : m.wait_have_promised({ who, n: last.n });
  return {
    known: chosen ?? (who === '' ? '' : agreed),
    unknown: silent === '' || (view.header.battle && chosen !== null) ? '' : m.wait_silent({ who: silent }),
  };
}
