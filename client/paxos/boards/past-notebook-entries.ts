/** A notebook's current and earlier entries. A changed entry is struck out, never replaced. */
import type { Notebook } from '../../../shared/paxos/notebook.ts';
import { ballotLabel, pairLabel } from '../words/letters.ts';

export interface Column {
  /** Oldest first. */
  readonly struck: readonly string[];
  /** Empty where nothing is written. */
  readonly standing: string;
}

export interface NotebookHistory {
  readonly promised: Column;
  readonly accepted: Column;
}

const BLANK: Column = { struck: [], standing: '' };
export const BLANK_NOTEBOOK_HISTORY: NotebookHistory = { promised: BLANK, accepted: BLANK };

/** How many struck-out entries there is room for. */
const SHOWN = 2;

/** `notebooks` are the successive states of one notebook. */
export function notebookHistory(notebooks: readonly Notebook[]): NotebookHistory {
  return notebooks.reduce(withPage, BLANK_NOTEBOOK_HISTORY);
}

/** The columns after the notebook changes to this state. */
export function withPage({ promised, accepted }: NotebookHistory, notebook: Notebook): NotebookHistory {
  return {
    promised: withEntry(promised, notebook.promised === 0 ? '' : ballotLabel(notebook.promised)),
    accepted: withEntry(accepted, notebook.accepted === null ? '' : pairLabel(notebook.accepted)),
  };
}

/** A new entry strikes out the one before it. */
function withEntry(column: Column, entry: string): Column {
  const { struck, standing } = column;
  if (entry === standing) return column;
  return { struck: standing === '' ? struck : [...struck, standing].slice(-SHOWN), standing: entry };
}
