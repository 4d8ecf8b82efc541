/** Which rule a learner should practise. */
import { LADDER } from '../../shared/lessons/built-in.ts';
import type { Lesson } from '../../shared/lessons/lesson.ts';
import { RULES, type RuleId } from '../../shared/paxos/rules.ts';

/** The most often broken rule, and the first lesson about it. In a tie, the gravest wins, by the order of RULES. */
export function toPractise(
  mistakes: Readonly<Partial<Record<RuleId, number>>>,
): { readonly rule: RuleId; readonly lesson: Lesson | null } | null {
  const worst = Math.max(0, ...Object.values(mistakes));
  const rule = worst === 0 ? undefined : RULES.find(({ id }) => mistakes[id] === worst)?.id;
  if (rule === undefined) return null;
  return { rule, lesson: LADDER.find(({ cards }) => cards.some(({ cites }) => cites === rule)) ?? null };
}
