/** What the red army exploited, in the reader's language. */
import type { Challenge } from '../../../shared/paxos/puzzles/challenge.ts';
import { lineAtFault, type Design, type Line } from '../../../shared/paxos/puzzles/design.ts';
import type { Move } from '../../../shared/paxos/puzzles/position.ts';
import { m } from '../../i18n/generated/messages.js';

type Reasons = { readonly [L in Line]?: Partial<Record<Design[L], () => string>> };

const SPLITS: Reasons = {
  numbers: { shared: m.workshop_why_shared, forgotten: m.workshop_why_forgotten },
  ask: { 0: m.workshop_why_ask_nobody, 1: m.workshop_why_ask_one },
  count: { letters: m.workshop_why_letters, 'any-round': m.workshop_why_any_round },
  value: { first: m.workshop_why_first, own: m.workshop_why_own },
  promise: { no: m.workshop_why_no_promise },
  report: { 'promised-number': m.workshop_why_promised_number, nothing: m.workshop_why_no_report },
  accept: { always: m.workshop_why_broken_promise, once: m.workshop_why_broken_promise },
  raise: { no: m.workshop_why_unraised },
  store: { memory: m.workshop_why_memory },
  quorum: { 1: m.workshop_why_quorum_one },
};
const OUTAGES: Reasons = {
  ask: { 3: m.workshop_why_ask_all },
  promise: { no: m.workshop_why_never_promised },
  accept: { once: m.workshop_why_once },
  quorum: { 3: m.workshop_why_quorum_all },
};

export interface Fault {
  readonly line?: Line | undefined;
  /** Whether two different attack times were chosen, or none could be. */
  readonly goal: 'split' | 'outage';
}

export function faultOf(design: Design, challenge: Challenge, win: readonly Move[]): Fault {
  return { line: lineAtFault(design, challenge, win), goal: challenge.goal.kind === 'split' ? 'split' : 'outage' };
}

export function faultWords(design: Design, { line, goal }: Fault): string {
  if (line === undefined) return '';
  const reasons: Partial<Record<string, () => string>> | undefined = (goal === 'split' ? SPLITS : OUTAGES)[line];
  return reasons?.[design[line]]?.() ?? '';
}
