/** The slips that an exploration can let happen: rules by their id, and G1 apart for its two severities. */
import type { Finding } from '#shared/protocols/paxos/finding.ts';
import { RULES, type RuleId, type RuleIdWith } from '#shared/protocols/paxos/rules.ts';
import type { Severity } from '#shared/engine/game/verdict.ts';

/**
 * A slip breaks a rule about requests and replies. `G1` is the unsafe one, where the notebook fell with the promise; with
 * `G1-odd` it still shows the higher number.
 */
export type SlipId = Exclude<RuleId, RuleIdWith<{ severity: 'belief' }>> | 'G1-odd';

const slipsBy = (role: 'general' | 'officer'): readonly SlipId[] =>
  RULES.flatMap((rule) => (rule.by === role && rule.severity !== 'belief' ? [rule.id] : []));

export const OFFICER_SLIPS = slipsBy('officer');
export const SLIPS: readonly SlipId[] = [...slipsBy('general'), 'G1-odd', ...OFFICER_SLIPS];

export function isSlipId(id: string): id is SlipId {
  return SLIPS.some((slip) => slip === id);
}

/** An act is a slip of one kind when the referee says this of it and nothing else. */
export function slipOf(found: readonly Finding[], wanted: readonly SlipId[]): SlipId | null {
  const [finding] = found;
  if (finding === undefined || found.length > 1 || !finding.root) return null;
  const id = idOf(finding.rule, finding.severity);
  return wanted.find((slip) => slip === id) ?? null;
}

function idOf(rule: RuleId, severity: Severity): string {
  return rule === 'G1' && severity === 'odd' ? 'G1-odd' : rule;
}
