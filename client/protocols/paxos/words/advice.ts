/** Describes a player's next correct move, other than a reply. Each call reads the current language, so callers redraw. */
import { isAcceptor } from '#shared/engine/game/seats.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
import { m } from '#messages';

export function adviceWords(advice: PlayerCommand | null, { order, seat, sent }: PlayerView): string {
  switch (advice?.type) {
    case 'prepare':
      return sent.some(({ kind }) => kind === 'prepare')
        ? m.officer_advice_again({ n: advice.n })
        : m.officer_advice_prepare({ n: advice.n });
    case 'accept':
      return m.officer_advice_accept({ n: advice.n, time: advice.value });
    case 'claim':
      return m.officer_advice_claim({ n: advice.n, time: advice.value });
    case 'announce':
      return m.officer_advice_announce({ time: advice.value });
    case 'order':
      if (advice.value === null) return m.officer_advice_hold();
      return (isAcceptor(seat) ? m.general_advice_order : m.officer_advice_order)({ time: advice.value });
    case undefined:
    case 'answer':
    case 'write':
      return order === undefined ? m.lesson_wait_letters() : m.officer_advice_done();
  }
}
