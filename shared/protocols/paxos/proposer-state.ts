/** The history that an officer's rules need: what it sent, and which promises reached it. Only the fold that owns it updates it. */
import type { Pair, PromiseLetter } from './letters.ts';
import { armyOf } from '../../engine/game/seats.ts';

export interface ProposerState {
  readonly prepared: Set<number>;
  /** The values sent in accepts, by number, in order of sending. The first one counts as that number's value. */
  readonly accepts: Map<number, Set<string>>;
  /** The delivered promises: by ballot number and then by army, the report that was delivered last. */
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

export function valueSent({ accepts }: ProposerState, n: number): string | null {
  for (const value of accepts.get(n) ?? []) return value;
  return null;
}
