import type { RuleId } from '#shared/engine/game/verdict.ts';
import type { Playable } from '../../protocol.ts';
import type { StoredProgress } from '../progress/stored-progress.ts';

/** The most often broken rule. In a tie, the gravest wins, by the order of the rules. */
export function ruleToPractise(
  protocols: readonly Playable[],
  mistakes: StoredProgress['mistakes'],
): { readonly protocol: Playable; readonly rule: RuleId } | null {
  const rules = protocols.flatMap((protocol) => protocol.outline.rules.map(({ id }) => ({ protocol, rule: id })));
  const worst = Math.max(1, ...rules.map(({ rule }) => mistakes[rule] ?? 0));
  return rules.find(({ rule }) => mistakes[rule] === worst) ?? null;
}
