/** A seat's state at one moment of a game. The replay shows it beside the diagram. */
import { canProve, type Knowledge } from '../knowledge.ts';
import { valueSent } from '../proposer-state.ts';
import type { Pair } from '../letters.ts';
import type { Notebook } from '../notebook.ts';
import type { GeneralState, OfficerState } from '../referee.ts';

/** A general's notebook, and the notebook that its replies and votes require. */
export interface GeneralStanding {
  readonly notebook: Notebook;
  readonly owed: Notebook;
}

/** An officer's progress under its highest ballot number. */
export interface OfficerStanding {
  /** 0 before the officer's first ballot number. */
  readonly n: number;
  /** The value that it asks for under this number; null in the first phase. */
  readonly value: string | null;
  /** The promises received: each general's army, and the pair that it reported. */
  readonly promises: readonly { readonly army: number; readonly accepted: Pair | null }[];
  /** The officer can prove that its ballot number and value are chosen. */
  readonly proven: boolean;
}

/** The values that a seat knows to be chosen, and those that it was told, in that order. */
export interface KnowledgeSnapshot {
  readonly known: readonly string[];
  readonly told: readonly string[];
}

export const BLANK_GENERAL: GeneralStanding = {
  notebook: { promised: 0, accepted: null },
  owed: { promised: 0, accepted: null },
};
export const BLANK_OFFICER: OfficerStanding = { n: 0, value: null, promises: [], proven: false };
export const NO_KNOWLEDGE: KnowledgeSnapshot = { known: [], told: [] };

export function standingOfGeneral({ notebook, acceptor: { promised, accepted } }: GeneralState): GeneralStanding {
  return { notebook, owed: { promised, accepted } };
}

export function standingOfOfficer({ proposer, knowledge }: OfficerState, quorum: number): OfficerStanding {
  const n = proposer.highest;
  const value = valueSent(proposer, n);
  const promises = [...(proposer.promises.get(n) ?? [])].map(([army, accepted]) => ({ army, accepted }));
  return { n, value, promises, proven: value !== null && canProve(knowledge, { n, value }, quorum) };
}

export function snapshotOf({ known, told }: Knowledge): KnowledgeSnapshot {
  return { known: [...known.keys()], told: [...told.keys()] };
}
