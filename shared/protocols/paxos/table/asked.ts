/** The table of a question's position. It has only what the seat's letters say, so it gives no answer away. */
import { isAcceptor } from '../../../engine/game/seats.ts';
import type { Reply, Request } from '../letters.ts';
import type { PlayerHeader } from '../play/header.ts';
import type { PlayerEvent } from '../play/redact.ts';
import { newView, viewEvent } from '../play/view.ts';
import type { PosedQuestion } from '../questions/question.ts';
import { playerTable } from './seen.ts';
import type { Table } from './table.ts';

export function questionTable({ prompt, position }: Pick<PosedQuestion, 'prompt' | 'position'>): Table {
  const { armies, seat, letters, votes, notebook } = position;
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
  const table = playerTable(view, 'letters');
  // When the question asks for a report, earlier promises must not show it.
  if (prompt.form !== 'report') return table;
  return table.map((row) => ({ ...row, cells: row.cells.map((cell) => ({ ...cell, promise: undefined })) }));
}

function requestBehind(reply: Reply): Request {
  const address = { id: reply.re, from: reply.to, to: reply.from, n: reply.n };
  return reply.kind === 'accepted'
    ? { ...address, kind: 'accept', value: reply.value }
    : { ...address, kind: 'prepare' };
}
