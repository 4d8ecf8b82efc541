/** Lists the players who broke each rule in a game, for a class's counts per round. Bots are left out. */
import type { SessionRecord } from '../game/record.ts';
import type { Violation, RuleId } from '../game/verdict.ts';
import { outlineOf } from '../protocols.ts';
import { actRows } from './acts-spreadsheet.ts';

/** How many games one request may ask for. The judge may have to read each of them again. */
export const SESSIONS_AT_ONCE = 20;

export interface RuleBreak {
  readonly rule: RuleId;
  /** Everyone who broke the rule, once each, by pseudonym. Null stands for a seat whose player is unknown. */
  readonly by: readonly (string | null)[];
}

/** `violations`: the judge's findings for this record. The result is in rule order and omits unbroken rules. */
export function ruleBreaksOf(record: SessionRecord, violations: readonly Violation<RuleId>[]): readonly RuleBreak[] {
  const byRule = new Map<RuleId, Map<string, string | null>>();
  for (const { seat, player, bot, broken } of actRows(record, violations)) {
    if (bot) continue;
    for (const { rule } of broken) {
      const people = byRule.get(rule) ?? new Map<string, string | null>();
      byRule.set(rule, people.set(player ?? `seat ${seat}`, player));
    }
  }
  return outlineOf(record.header).rules.flatMap((rule) => {
    const id = rule.id as RuleId;
    const people = byRule.get(id);
    return people === undefined ? [] : [{ rule: id, by: [...people.values()] }];
  });
}
