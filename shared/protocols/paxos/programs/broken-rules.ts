import type { RuleId } from '../rules.ts';
import { diagnoseStall } from './stall.ts';
import type { Trial } from './trial.ts';

/** The rules of the root violations. If none is a root (SPEC.md describes how that can happen), all violations count. */
export function brokenRules(trial: Trial): readonly RuleId[] {
  const { violations, stalledAt } = trial;
  const cause = stalledAt === null ? undefined : diagnoseStall(trial).rule;
  if (cause !== undefined) return [cause];
  const roots = violations.filter(({ root }) => root);
  return [...new Set((roots.length > 0 ? roots : violations).map(({ rule }) => rule))];
}
