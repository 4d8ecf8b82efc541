/** A running game of Paxos, for a host who sees everything. */
import { isAcceptor, type Seat } from '#shared/engine/game/seats.ts';
import { generalIn, knowledgeOf, type Referee } from '#shared/protocols/paxos/referee.ts';
import type { SeatCard } from '#client/replay/viewer/replay-part.ts';
import type { TrueStatePart } from '#client/game/room/protocol-parts.ts';
import Table from './LiveTable.svelte';
import { generalStanding, knowsNote } from './standing.ts';
import StatePanel from './StatePanel.svelte';

function standing(referee: Referee, seat: Seat): SeatCard {
  const note = knowsNote([...knowledgeOf(referee, seat).known.keys()]);
  if (!isAcceptor(seat)) return { title: '', note };
  const { notebook, acceptor } = generalIn(referee, seat);
  const own = generalStanding(notebook, acceptor, referee.chosen);
  return { ...own, note: own.note ?? note };
}

export default { StatePanel, Table, standing } satisfies TrueStatePart<Referee>;
