/** An officer's past, as its rules read it: what it sent, and which promises reached it. Owned by one fold. */
import type { Pair, PromiseLetter } from './letters.ts';
import { armyOf } from '../../engine/game/seats.ts';

export interface ProposerState {
  readonly prepared: Set<number>;
  /** Values sent in accepts, by number, in order of sending: the first one is the one that stands. */
  readonly accepts: Map<number, Set<string>>;
  /** Promises delivered, by their number: of each general (by army) the report delivered last. */
  readonly promises: Map<number, Map<number, Pair | null>>;
  /** Which generals promised it anything in any round, as a bit mask. */
  promisers: number;
  /** The highest number that it prepared or sent an accept for. */
  highest: number;
}

export function newProposerState(): ProposerState {
  return { prepared: new Set(), accepts: new Map(), promises: new Map(), promisers: 0, highest: 0 };
}

export function hasUsed(proposer: ProposerState, n: number): boolean {
  return proposer.prepared.has(n) || proposer.accepts.has(n);
}

export function notePrepare(proposer: ProposerState, n: number): void {
  proposer.prepared.add(n);
  proposer.highest = Math.max(proposer.highest, n);
}

export function noteAccept(proposer: ProposerState, n: number, value: string): void {
  const values = proposer.accepts.get(n);
  if (values) values.add(value);
  else proposer.accepts.set(n, new Set([value]));
  proposer.highest = Math.max(proposer.highest, n);
}

export function notePromise(proposer: ProposerState, { n, from, accepted }: PromiseLetter): void {
  const reports = proposer.promises.get(n);
  if (reports) reports.set(armyOf(from), accepted);
  else proposer.promises.set(n, new Map([[armyOf(from), accepted]]));
  proposer.promisers |= 1 << (armyOf(from) - 1);
}

/** The value that stands for n: of several, the first. Null while no accept for n was sent. */
export function valueSent({ accepts }: ProposerState, n: number): string | null {
  for (const value of accepts.get(n) ?? []) return value;
  return null;
}
