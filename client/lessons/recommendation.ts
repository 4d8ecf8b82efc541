/** Which rule a learner should practise. */
import type { Lesson } from '../../shared/lessons/lesson.ts';
import type { RuleId } from '../../shared/game/verdict.ts';
import { OUTLINES, partOf } from '../../shared/protocols.ts';
import { hasLessons } from './load.ts';

/**
 * The most often broken rule, and the first lesson about it once that has loaded. In a tie, the gravest wins, by the
 * order of the rules.
 */
export function toPractise(
  mistakes: Readonly<Partial<Record<RuleId, number>>>,
): { readonly protocol: string; readonly rule: RuleId; readonly lesson: Lesson | null } | null {
  const worst = Math.max(0, ...Object.values(mistakes).map((count = 0) => count));
  for (const { id: protocol, rules } of worst === 0 ? [] : OUTLINES) {
    const rule = rules.find(({ id }) => mistakes[id] === worst)?.id;
    if (rule === undefined) continue;
    const lessons = hasLessons({ protocol }) ? partOf({ protocol }, 'lessons').builtIn : [];
    return { protocol, rule, lesson: lessons.find(({ cards }) => cards.some(({ cites }) => cites === rule)) ?? null };
  }
  return null;
}
