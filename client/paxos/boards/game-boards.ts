/** Data for the boards of a running game, read from its referee. */
import { choosable } from '../../../shared/paxos/choosable.ts';
import { samePair } from '../../../shared/paxos/letters.ts';
import type { Notebook } from '../../../shared/paxos/notebook.ts';
import { roundsIn, type Referee } from '../../../shared/paxos/referee.ts';
import { acceptorOf, type Acceptor } from '../../../shared/game/seats.ts';
import { notebookHistory, type NotebookHistory } from './past-notebook-entries.ts';

/** A general's notebook, compared with the state that its sent letters and votes require. */
export interface NotebookRow {
  readonly seat: Acceptor;
  readonly history: NotebookHistory;
  /** The required state. Null if the notebook is correct. */
  readonly owed: Notebook | null;
}

/** The times that can still be chosen, sorted. "open" comes last if any other time can be chosen too. */
export function gaugeNow(referee: Referee): readonly string[] {
  const { generals, quorum, chosenValues } = referee;
  const { values, open } = choosable(
    roundsIn(referee),
    generals.map(({ acceptor }) => acceptor),
    quorum,
  );
  const sorted = [...new Set([...values, ...chosenValues])].sort();
  return open ? [...sorted, 'open'] : sorted;
}

export function notebooksNow({ generals }: Referee): readonly NotebookRow[] {
  return generals.map(({ notebook, acceptor }, i) => ({
    seat: acceptorOf(i + 1),
    history: notebookHistory([notebook]),
    owed: owedOf(notebook, { promised: acceptor.promised, accepted: acceptor.accepted }),
  }));
}

export function owedOf(notebook: Notebook, owed: Notebook): Notebook | null {
  return notebook.promised === owed.promised && samePair(notebook.accepted, owed.accepted) ? null : owed;
}
