/** The results of a step of battles, for the class and for each student. */
import type { Outlined } from '../../engine/game/outline.ts';
import type { RuleId } from '../../engine/game/verdict.ts';
import { scoreOf, type BattleScore } from '../../engine/room/battle-set.ts';
import type { Concept } from '../../learning/questions/concepts.ts';
import { memo } from '../collections.ts';
import type { ClassState } from '../model/class.ts';
import { NO_WORK, workIn, type Activity, type Evidence } from '../model/evidence.ts';
import { playActivity } from '../state/turnout.ts';
import { traitsOf } from '../steps/traits.ts';
import { diagnosisOf } from './diagnosis.ts';

export interface BattlesResult {
  /** Null if the battles don't come in sets. */
  readonly score: BattleScore | null;
  /** Once the battles are over: the two concepts that the most students missed, ignoring any that only one student missed. */
  readonly missed: readonly { readonly concept: Concept; readonly students: number }[];
}

const MISSED = memo<BattlesResult['missed']>();

/** Null unless the class is at a step of battles, or at the first discussion after one. */
export function battlesResult(protocols: Outlined, state: ClassState): BattlesResult | null {
  const { plan, played, scores, meeting } = state;
  const traits = plan.steps.slice(0, plan.at + 1).map(traitsOf);
  const isOver = traits.at(-1)?.votes === 'shortlist';
  const at = isOver
    ? traits.slice(0, -1).findLastIndex(({ games, hasPuzzle, votes }) => games ?? (hasPuzzle || votes === 'shortlist'))
    : plan.at;
  const activity = traits[at]?.games === 'battles' ? playActivity(plan, at) : null;
  if (activity === null) return null;
  const score = scores?.get(activity) ?? ('sets' in (plan.steps[at] ?? {}) ? scoreOf([]) : null);
  const inputs = [workIn(state.portfolio, { meeting }), played, activity] as const;
  return { score, missed: isOver ? MISSED(inputs, () => mostMissed(protocols, state, activity)) : [] };
}

function mostMissed(protocols: Outlined, state: ClassState, activity: Activity): BattlesResult['missed'] {
  const sessions = new Set(state.played.flatMap((game) => (game.activity === activity ? game.session : [])));
  const isInStep = ({ source }: Evidence): boolean => source.kind === 'move' && sessions.has(source.session);
  const everyone = [...workIn(state.portfolio, { meeting: state.meeting })].map(
    ([who, { evidence }]) => [who, { ...NO_WORK, evidence: evidence.filter(isInStep) }] as const,
  );
  return diagnosisOf(protocols, everyone)
    .map(({ concept, missedBy }) => ({ concept, students: missedBy.length }))
    .filter(({ students }) => students > 1)
    .slice(0, 2);
}

/** The rules that a student has kept without help, and hasn't broken since. */
export function rulesLearnt(evidence: readonly Evidence[]): readonly RuleId[] {
  const learnt = new Set<RuleId>();
  for (const { source } of evidence) {
    if (source.kind !== 'move') continue;
    for (const rule of source.kept ?? []) learnt.add(rule);
    if (source.rule !== null) learnt.delete(source.rule);
  }
  return [...learnt];
}
