/** What a whole class should revisit, from where its students stand. */
import type { Outlined } from '#shared/engine/game/outline.ts';
import type { RuleId } from '#shared/engine/game/verdict.ts';
import { allConcepts, protocolOfTopic, type Concept, type Misconception } from '#shared/learning/questions/concepts.ts';
import type { RecordId } from '../../base/people.ts';
import { commonest, hasOpenMiss, type Standings } from '../../evidence/standing.ts';

export interface ClassNeed {
  readonly concept: Concept;
  /** How many students have met the concept, and how many of them need work. */
  readonly met: number;
  readonly needWork: number;
  /** Those who need work, those who have a miss and too little evidence, and those whose miss broke agreement. */
  readonly missedBy: readonly RecordId[];
  /** One of those misses broke agreement. */
  readonly isHarmful: boolean;
  /** The commonest among those who need work, or else among all of those, and how many of them hold it. */
  readonly misconception: Misconception | null;
  readonly believers: number;
  /** The rule that most of them broke. */
  readonly rule: RuleId | null;
}

/** More would be too many to revisit in one meeting. */
const MAX_REVISITED = 3;

export function classNeeds(protocols: Outlined, everyone: Readonly<Record<RecordId, Standings>>): readonly ClassNeed[] {
  return allClassNeeds(protocols, everyone).slice(0, MAX_REVISITED);
}

/**
 * The concepts that the most students missed, worst first. A student who needs work counts twice, and a broken agreement
 * counts like half of the class. One miss says little about a student, but does about a class if a quarter of it made it.
 */
export function allClassNeeds(
  protocols: Outlined,
  everyone: Readonly<Record<RecordId, Standings>>,
): readonly ClassNeed[] {
  const students = Object.entries(everyone).filter(([, standings]) => Object.keys(standings).length > 0);
  const weight = ({ missedBy, needWork, isHarmful }: ClassNeed): number =>
    missedBy.length + needWork + (isHarmful ? students.length / 2 : 0);
  return conceptsInPlay(protocols, Object.values(everyone))
    .map((concept) => needOn(concept, students))
    .filter(({ needWork, missedBy, isHarmful }) => needWork > 0 || isHarmful || missedBy.length >= students.length / 4)
    .toSorted((a, b) => weight(b) - weight(a) || a.met - b.met);
}

/** The concepts of the protocols that the week had. A need from a week on Paxos is no reason to interrupt one on Raft. */
function conceptsInPlay(protocols: Outlined, everyone: readonly Standings[]): readonly Concept[] {
  const isTried = (concept: Concept): boolean => everyone.some((own) => own[concept] && !own[concept].untried);
  const tried = allConcepts(protocols).filter(isTried);
  return allConcepts([...new Set(tried.map((concept) => protocolOfTopic(protocols, concept)))]);
}

function needOn(concept: Concept, students: readonly (readonly [RecordId, Standings])[]): ClassNeed {
  const met = students.flatMap(([record, { [concept]: own }]) => (own ? [{ record, ...own }] : []));
  const missed = met.filter(hasOpenMiss);
  const needWork = missed.filter(({ standing }) => standing === 'needs-work');
  const telling = needWork.length > 0 ? needWork : missed;
  const beliefs = telling.flatMap(({ misconception }) => misconception ?? []);
  const misconception = commonest(beliefs) ?? null;
  return {
    concept,
    met: met.length,
    needWork: needWork.length,
    missedBy: missed.map(({ record }) => record),
    isHarmful: missed.some(({ harmful }) => harmful),
    misconception,
    believers: beliefs.filter((one) => one === misconception).length,
    rule: commonest(telling.flatMap(({ rule }) => rule ?? [])) ?? null,
  };
}
