/** A seat's state at one moment of a game. The replay shows it beside the diagram. */
import { EMPTY_NOTEBOOK, type Notebook } from '../notebook.ts';

/** A general's notebook, and the notebook that its replies and votes require. */
export interface GeneralSnapshot {
  readonly notebook: Notebook;
  readonly owed: Notebook;
}

export interface OfficerSnapshot {
  /** 0 before the officer's first ballot number. */
  readonly n: number;
  /** The value that it asks for under this number; null in the first phase. */
  readonly value: string | null;
  /** How many generals have promised it this number. */
  readonly promises: number;
}

/** The values that a seat knows to be chosen, and those that it was told, in that order. */
export interface KnowledgeSnapshot {
  readonly known: readonly string[];
  readonly told: readonly string[];
}

export const BLANK_GENERAL: GeneralSnapshot = { notebook: EMPTY_NOTEBOOK, owed: EMPTY_NOTEBOOK };
export const BLANK_OFFICER: OfficerSnapshot = { n: 0, value: null, promises: 0 };
export const NO_KNOWLEDGE: KnowledgeSnapshot = { known: [], told: [] };
