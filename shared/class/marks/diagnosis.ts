/** What a class found hardest in a meeting or a homework, and who needs to practise it. */
import type { Outlined } from '../../game/outline.ts';
import { allConcepts, type Concept, type Misconception } from '../../questions/concepts.ts';
import { grouped } from '../collections.ts';
import { workIn, type Work } from '../model/evidence.ts';
import type { ClassState } from '../model/state.ts';
import { outcomeOf } from './marks.ts';

/** More would be too many to revisit, or to practise at once. */
const MOST_CONCEPTS = 3;

export interface Difficulty {
  readonly concept: Concept;
  /** How many students it came up for. */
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
): readonly Difficulty[] {
  const attempts = [...everyone].flatMap(([who, { evidence }]) => evidence.map((one) => ({ who, one })));
  const byConcept = grouped(attempts, ({ one }) => [one.concept]);
  const whose = (some: readonly { who: string }[]): readonly string[] => [...new Set(some.map(({ who }) => who))];
  const difficulties = allConcepts(protocols).map((concept): Difficulty => {
    const all = byConcept.get(concept) ?? [];
    const missed = all.filter(({ one }) => ['wrong', 'helped'].includes(outcomeOf(one)));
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
export function conceptsToRevisit(protocols: Outlined, { portfolio, meeting }: ClassState): readonly Concept[] {
  return diagnosisOf(protocols, workIn(portfolio, { meeting: meeting - 1 }))
    .filter(({ missedBy, students }) => missedBy.length >= students / 4)
    .map(({ concept }) => concept);
}
