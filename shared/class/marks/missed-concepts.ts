/** Counts who missed a concept at least once, for the wire's `diagnosis`, `revisit` and `battles.missed`. */
import { grouped, memo } from '../collections.ts';
import { battlesStep } from './battles-result.ts';
import { isMissed } from './standing.ts';
import type { ClassState } from '../model/class.ts';
import { NO_WORK, workIn, type Activity, type Evidence, type Work } from '../model/evidence.ts';
import { isGuest, sittingOf, sittingsOf } from '../state/sittings.ts';
import type { Outlined } from '../../engine/game/outline.ts';
import { allConcepts, type Concept, type Misconception } from '../../learning/questions/concepts.ts';

const MOST_CONCEPTS = 3;

export interface ConceptDifficulty {
  readonly concept: Concept;
  /** How many students encountered the concept. */
  readonly students: number;
  /** Those who got a first attempt at it wrong, or needed help. */
  readonly missedBy: readonly string[];
  /** The misconception that the most students showed. */
  readonly misconception: Misconception | null;
}

/** The concepts that the most students missed, worst first. `everyone`: each student's work, by the id to report. */
export function diagnosisOf(
  protocols: Outlined,
  everyone: Iterable<readonly [who: string, work: Work]>,
): readonly ConceptDifficulty[] {
  const attempts = [...everyone].flatMap(([who, { evidence }]) => evidence.map((one) => ({ who, one })));
  const byConcept = grouped(attempts, ({ one }) => [one.concept]);
  const whose = (some: readonly { who: string }[]): readonly string[] => [...new Set(some.map(({ who }) => who))];
  const difficulties = allConcepts(protocols).map((concept): ConceptDifficulty => {
    const all = byConcept.get(concept) ?? [];
    const missed = all.filter(({ one }) => isMissed(one));
    const beliefs = [...grouped(missed, ({ one }) => (one.misconception ? [one.misconception] : []))];
    const [commonest] = beliefs.toSorted(([, a], [, b]) => whose(b).length - whose(a).length);
    return { concept, students: whose(all).length, missedBy: whose(missed), misconception: commonest?.[0] ?? null };
  });
  return difficulties
    .filter(({ missedBy }) => missedBy.length > 0)
    .toSorted((a, b) => b.missedBy.length - a.missedBy.length || a.students - b.students)
    .slice(0, MOST_CONCEPTS);
}

/** The concepts of the previous meeting's diagnosis that at least a quarter of the students missed. */
function conceptsToRevisit(protocols: Outlined, state: ClassState): readonly Concept[] {
  const { meeting, section } = sittingOf(state);
  const work = sittingsOf(state, meeting - 1)
    .filter((sitting) => !isGuest(sittingOf(state, sitting), section))
    .flatMap((sitting) => [...workIn(state.portfolio, { meeting: sitting })]);
  return diagnosisOf(protocols, work)
    .filter(({ missedBy, students }) => missedBy.length >= students / 4)
    .map(({ concept }) => concept);
}

/** The two concepts that the most students missed in this step's battles, ignoring any that only one student missed. */
function mostMissed(protocols: Outlined, state: ClassState, activity: Activity): MissedConcepts {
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

export type MissedConcepts = readonly { readonly concept: Concept; readonly students: number }[];

const REVISIT = memo<readonly Concept[]>();
const MISSED = memo<MissedConcepts>();

/** Empty once the meeting has begun. */
export function revisitedConcepts(protocols: Outlined, state: ClassState): readonly Concept[] {
  const { portfolio, meeting, plan, sittings } = state;
  const earlier = workIn(portfolio, { meeting: meeting - 1 });
  return plan.since === null ? REVISIT([earlier, sittings], () => conceptsToRevisit(protocols, state)) : [];
}

/** Empty until the battles are over. */
export function missedInBattles(protocols: Outlined, state: ClassState): MissedConcepts {
  const { portfolio, meeting, played } = state;
  const step = battlesStep(state);
  if (!step?.isOver) return [];
  return MISSED([workIn(portfolio, { meeting }), played, step.activity], () =>
    mostMissed(protocols, state, step.activity),
  );
}
