/** The tables that explain a question once it is answered. */
import { acceptorsOf, armyOf, isAcceptor, quorumOf } from '#shared/engine/game/seats.ts';
import type { Reply, Request } from '../letters.ts';
import type { PlayerHeader } from '../play/header.ts';
import type { PlayerEvent } from '../play/redact.ts';
import { newView, viewEvent } from '../play/view.ts';
import type { PaxosSeatPosition, WitnessGame } from './question.ts';
import { playerTable } from '../table/seen.ts';
import type { Cell, Row, Table } from '../table/table.ts';

/** What the seat's letters say, and what follows from them. */
export function positionTable({ armies, seat, letters, votes, notebook }: PaxosSeatPosition): Table {
  const view = newView({ armies } as PlayerHeader, seat);
  const see = (event: object) => viewEvent(view, { at: 0, ...event } as PlayerEvent);
  for (const letter of letters) {
    if (letter.to === seat) {
      // A position may leave out the request, without which a reply has no cell.
      if ('re' in letter && !view.sentAt.has(letter.re)) see({ type: 'sent', letter: requestBehind(letter) });
      see({ type: 'delivered', letter });
    } else if ('re' in letter) see({ type: 'answered', re: letter.re, notebook: view.notebook, reply: letter });
    else see({ type: 'sent', letter });
  }
  // Don't add a general's earlier votes, or the table would show more than its letters and notebook do.
  for (const vote of isAcceptor(seat) ? [] : (votes ?? [])) see({ type: 'voted', vote });
  if (notebook !== null) see({ type: 'wrote', notebook });
  return playerTable(view, 'verdicts');
}

export function witnessTable(game: WitnessGame, armies: number): Table {
  return game.map(({ n, value, promised, accepted }): Row => {
    const cells = acceptorsOf(armies).map((general): Cell => {
      const army = armyOf(general);
      return {
        general,
        state: accepted.includes(army) ? 'accepted' : promised.includes(army) ? 'promised' : 'unasked',
      };
    });
    return { n, value, officer: null, cells, verdict: accepted.length >= quorumOf(armies) ? 'chosen' : undefined };
  });
}

function requestBehind(reply: Reply): Request {
  const address = { id: reply.re, from: reply.to, to: reply.from, n: reply.n };
  return reply.kind === 'accepted'
    ? { ...address, kind: 'accept', value: reply.value }
    : { ...address, kind: 'prepare' };
}
