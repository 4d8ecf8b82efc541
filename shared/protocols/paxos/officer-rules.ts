/**
 * What an officer can do wrong with a proposal: one predicate for each row of the table (SPEC.md, "Violations", O1–O6,
 * D3, D4). Claims and announcements (O7, O8) are judged by what the officer knows.
 */
import type { Finding } from './finding.ts';
import { hasUsed, type ProposerState } from './proposer-state.ts';
import { valuesAllowedBy, allowsValue, highestReported, type Allowed, type Reports } from './safe-values.ts';
import { severityOf, type RuleId } from './rules.ts';
import { bitCount } from './tally.ts';

/** A prepare (value null) or an accept, about to leave. */
export interface OutgoingProposal {
  readonly n: number;
  readonly value: string | null;
  /** Another officer owns n. */
  readonly foreign: boolean;
}

interface Case extends OutgoingProposal {
  readonly proposer: ProposerState;
  readonly quorum: number;
  /** No letter of this officer carried n before. */
  readonly firstUse: boolean;
  /** The promises numbered n that have reached it, and what they allow. */
  readonly reports: Reports;
  readonly allowed: Allowed;
}

interface OfficerRule {
  readonly id: RuleId;
  readonly on: 'prepare' | 'accept' | 'both';
  readonly isBrokenBy: (c: Case) => boolean;
}

const hasQuorum = ({ reports, quorum }: Case) => reports.size >= quorum;
const isPrepared = ({ proposer, n }: Case) => proposer.prepared.has(n);
const isAllowed = ({ allowed, value }: Case) => value !== null && allowsValue(allowed, value);
const isReported = ({ reports, value }: Case) => [...reports.values()].some((report) => report?.value === value);

const RULES: readonly OfficerRule[] = [
  // accept-without-quorum
  { id: 'O1', on: 'accept', isBrokenBy: (c) => !isPrepared(c) || !hasQuorum(c) },
  // accept-stale-promises
  {
    id: 'O2',
    on: 'accept',
    isBrokenBy: (c) => isPrepared(c) && !hasQuorum(c) && bitCount(c.proposer.promisers) >= c.quorum,
  },
  // value-own
  { id: 'O3', on: 'accept', isBrokenBy: (c) => hasQuorum(c) && !isAllowed(c) && !isReported(c) },
  // value-not-highest
  { id: 'O4', on: 'accept', isBrokenBy: (c) => hasQuorum(c) && !isAllowed(c) && isReported(c) },
  // two-values
  { id: 'O5', on: 'accept', isBrokenBy: ({ proposer, n, value }) => hasSentOther(proposer.accepts.get(n), value) },
  // number-reused
  { id: 'O6', on: 'both', isBrokenBy: (c) => c.foreign && c.firstUse },
  // number-lowered
  { id: 'D3', on: 'prepare', isBrokenBy: (c) => c.firstUse && c.n < c.proposer.highest },
  // value-unconventional
  { id: 'D4', on: 'accept', isBrokenBy: (c) => hasQuorum(c) && isAllowed(c) && isUnconventional(c) },
];

function hasSentOther(sent: ReadonlySet<string> | undefined, value: string | null): boolean {
  return sent !== undefined && sent.size > (value !== null && sent.has(value) ? 1 : 0);
}

/** Whether the value is allowed but is not the highest of all reports, as in Lamport's rule. A smaller quorum can allow it. */
function isUnconventional({ reports, value }: Case): boolean {
  const highest = highestReported(reports);
  return highest.length > 0 && value !== null && !highest.includes(value);
}

/** Each mistake is reported under one rule id: a violation in `by` suppresses those that it implies. Applied in this order. */
const HIDES: readonly { by: readonly RuleId[]; hides: readonly RuleId[] }[] = [
  { by: ['O2'], hides: ['O1'] },
  { by: ['O1', 'O2', 'O5'], hides: ['O3', 'O4', 'D4'] },
];

const NOTHING: readonly Finding[] = [];
const NO_REPORTS: Reports = new Map();
const NOTHING_ALLOWED: Allowed = { values: new Set(), open: false };

/** All violations of a proposal, in table order. A pair (n, value) is judged only when it is first sent. */
export function judgeProposal(proposer: ProposerState, quorum: number, proposal: OutgoingProposal): readonly Finding[] {
  const { n, value, foreign } = proposal;
  if (value !== null && proposer.accepts.get(n)?.has(value)) return NOTHING;

  const kind = value === null ? 'prepare' : 'accept';
  const reports = (value === null ? null : proposer.promises.get(n)) ?? NO_REPORTS;
  const allowed = reports.size < quorum ? NOTHING_ALLOWED : valuesAllowedBy(reports, quorum);
  const c: Case = { n, value, foreign, proposer, quorum, firstUse: !hasUsed(proposer, n), reports, allowed };

  let found: RuleId[] | null = null;
  for (const rule of RULES) {
    if ((rule.on === kind || rule.on === 'both') && rule.isBrokenBy(c)) (found ??= []).push(rule.id);
  }
  if (found === null) return NOTHING;
  for (const { by, hides } of HIDES) {
    if (found.some((id) => by.includes(id))) found = found.filter((id) => !hides.includes(id));
  }
  return found.map((rule) => ({ rule, severity: severityOf(rule), root: true }));
}
