/**
 * What one seat can know (SPEC.md, "Knowledge"). It knows v once it has evidence of one (n, v) from a quorum. It was
 * told v once an announcement of v arrived. Each value keeps its first moment, because nothing is forgotten.
 */
import type { RuleSettings } from './settings.ts';
import type { Pair } from './letters.ts';
import { addToTally, tallyCount, type AcceptorTally } from './tally.ts';

export interface Knowledge {
  readonly evidence: AcceptorTally;
  /** Value → seq at which it became known. The first entry is the first value known. */
  known: ReadonlyMap<string, number>;
  /** Value → seq at which it was told. */
  told: ReadonlyMap<string, number>;
}

/** One shared empty map, because most seats know nothing for most of a game. */
const NOTHING: ReadonlyMap<string, number> = new Map();

export function newKnowledge(): Knowledge {
  return { evidence: new Map(), known: NOTHING, told: NOTHING };
}

function withValue(values: ReadonlyMap<string, number>, value: string, seq: number): ReadonlyMap<string, number> {
  return values.has(value) ? values : new Map([...values, [value, seq]]);
}

export function learnVote(knowledge: Knowledge, vote: Pair, army: number, quorum: number, seq: number): void {
  const complete = addToTally(knowledge.evidence, vote, army, quorum);
  if (complete) knowledge.known = withValue(knowledge.known, vote.value, seq);
}

export function hearOf(knowledge: Knowledge, value: string, seq: number): void {
  knowledge.told = withValue(knowledge.told, value, seq);
}

/** Whether the seat has a quorum's evidence for exactly this number and value, which a claim requires. */
export function canProve(knowledge: Knowledge, pair: Pair, quorum: number): boolean {
  return tallyCount(knowledge.evidence, pair) >= quorum;
}

export function knowsOrWasTold({ known, told }: Knowledge, value: string): boolean {
  return known.has(value) || told.has(value);
}

/** Rule O8. An announcements-only game is exempt, because nothing can be proven in it and somebody has to name a time first. */
export function mayAnnounce({ letters }: Pick<RuleSettings, 'letters'>, knowledge: Knowledge, value: string): boolean {
  return letters === 'announcements' || knowsOrWasTold(knowledge, value);
}

export function firstKnownAt(values: ReadonlyMap<string, number>): { value: string; seq: number } | null {
  for (const [value, seq] of values) return { value, seq };
  return null;
}

/** The time on which a seat would act: the first that it knew, or else the first that it was told. */
export const believedTime = ({ known, told }: Knowledge): string | null =>
  (firstKnownAt(known) ?? firstKnownAt(told))?.value ?? null;
