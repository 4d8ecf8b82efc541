/** The table of violations (SPEC.md, "Violations"), in the referee's order. The `*-rules.ts` files have the predicates. */
import type { Severity } from '../../engine/game/verdict.ts';

export type RuleRole = 'general' | 'officer' | 'anyone';

/**
 * Where the harm of a violation comes from.
 *
 *  act       the act itself
 *  notebook  a notebook that says too little: the general's later acts do the harm
 *  hidden    something that the player may not know. Such an act is neither blocked nor held against the player
 */
type Cause = 'act' | 'notebook' | 'hidden';

/** G1 has the severity `odd` if the notebook still shows the higher promise. Every other rule has a fixed severity. */
export const RULES = [
  { id: 'G1', name: 'promise-lower', severity: 'unsafe', by: 'general', cause: 'act' },
  { id: 'G2', name: 'promise-unwritten', severity: 'unsafe', by: 'general', cause: 'notebook' },
  { id: 'G3', name: 'accept-lower', severity: 'unsafe', by: 'general', cause: 'act' },
  { id: 'G4', name: 'report-hidden', severity: 'unsafe', by: 'general', cause: 'act' },
  { id: 'G5', name: 'report-wrong', severity: 'unsafe', by: 'general', cause: 'act' },
  { id: 'G6', name: 'report-invented', severity: 'unsafe', by: 'general', cause: 'act' },
  { id: 'G7', name: 'vote-changed', severity: 'unsafe', by: 'general', cause: 'act' },
  { id: 'G8', name: 'accepted-unwritten', severity: 'unsafe', by: 'general', cause: 'notebook' },
  { id: 'G9', name: 'promise-not-raised', severity: 'unsafe', by: 'general', cause: 'notebook' },
  { id: 'G10', name: 'notebook-lost', severity: 'unsafe', by: 'general', cause: 'notebook' },
  { id: 'G11', name: 'promise-twice', severity: 'unsafe', by: 'general', cause: 'act' },
  { id: 'O1', name: 'accept-without-quorum', severity: 'unsafe', by: 'officer', cause: 'act' },
  { id: 'O2', name: 'accept-stale-promises', severity: 'unsafe', by: 'officer', cause: 'act' },
  { id: 'O3', name: 'value-own', severity: 'unsafe', by: 'officer', cause: 'act' },
  { id: 'O4', name: 'value-not-highest', severity: 'unsafe', by: 'officer', cause: 'act' },
  { id: 'O5', name: 'two-values', severity: 'unsafe', by: 'officer', cause: 'act' },
  { id: 'O6', name: 'number-reused', severity: 'unsafe', by: 'officer', cause: 'hidden' },
  { id: 'O7', name: 'claim-unproven', severity: 'belief', by: 'officer', cause: 'act' },
  { id: 'O8', name: 'announce-unproven', severity: 'belief', by: 'anyone', cause: 'act' },
  { id: 'X1', name: 'order-unproven', severity: 'belief', by: 'anyone', cause: 'act' },
  { id: 'L1', name: 'refused-without-cause', severity: 'slow', by: 'general', cause: 'act' },
  { id: 'L2', name: 'reject-wrong-number', severity: 'slow', by: 'general', cause: 'act' },
  { id: 'D1', name: 'promise-raised', severity: 'odd', by: 'general', cause: 'act' },
  { id: 'D2', name: 'vote-unanswered', severity: 'odd', by: 'general', cause: 'act' },
  { id: 'D3', name: 'number-lowered', severity: 'odd', by: 'officer', cause: 'act' },
  { id: 'D4', name: 'value-unconventional', severity: 'odd', by: 'officer', cause: 'act' },
] as const satisfies readonly { id: string; name: string; severity: Severity; by: RuleRole; cause: Cause }[];

type Rule = (typeof RULES)[number];

/** Key every table about rules by this type, without `Partial`, so that the compiler lists each one that a new rule needs. */
export type RuleId = Rule['id'];

/** The ids of the rules whose rows match, as in `RuleIdWith<{ by: 'general' }>`. */
export type RuleIdWith<Row extends Partial<Record<keyof Rule, string>>> = Extract<Rule, Row>['id'];

export const RULE_IDS: readonly RuleId[] = RULES.map(({ id }) => id);

/** Breaking one of these gives an officer a false report. */
export const MISREPORTS: readonly RuleId[] = ['G4', 'G5', 'G6'];

const SEVERITIES = new Map<RuleId, Severity>(RULES.map(({ id, severity }) => [id, severity]));

export function severityOf(id: RuleId): Severity {
  return SEVERITIES.get(id) ?? 'unsafe';
}

export function ruleCauseOf(id: RuleId): Cause {
  return RULES.find((rule) => rule.id === id)?.cause ?? 'act';
}
