/** A student's two marks, computed from their stored work. docs/instructors/grades.md explains the rule to instructors. */
import type { Outlined } from '../../engine/game/outline.ts';
import { allConcepts, type Concept } from '../../learning/questions/concepts.ts';
import { memo } from '../base/collections.ts';
import { NO_WORK, countedActivities, isUnanswered, type Evidence, type Work } from './evidence.ts';
import type { ConceptCount, Marks, Participation, SchemeField } from './mark-pair.ts';
import { answersSum, conceptsSum, percent, type MarkSum } from './mark-sums.ts';

/** A ticket with fewer answers can be taken again in a later sitting. */
const FEWEST_ANSWERS = 4;

export type AttemptOutcome = 'right' | 'wrong' | 'helped' | 'unanswered';

export function attemptOutcomeOf(evidence: Evidence): AttemptOutcome {
  if (evidence.helped) return 'helped';
  if (evidence.right) return 'right';
  return isUnanswered(evidence) ? 'unanswered' : 'wrong';
}

/** The marks for a meeting whose exit ticket has `size` questions. Everything else only informs the diagnosis. */
export function ticketMarks(protocols: Outlined, work: Work, size: number, schemed: SchemeField = {}): Marks {
  const marks = questionSetMarks(protocols, work, size, schemed, ({ ticket }) => ticket === true);
  const { answered } = marks.graded;
  if (size === 0 || answered >= FEWEST_ANSWERS) return marks;
  return schemed.scheme && answered > 0
    ? { ...marks, partial: true }
    : { ...marks, understanding: 0, incomplete: true };
}

export function questionSetMarks(
  protocols: Outlined,
  work: Work,
  size: number,
  schemed: SchemeField = {},
  isGraded: (evidence: Evidence) => boolean = () => true,
): Marks & Required<Pick<Marks, 'graded'>> {
  const answers = work.evidence.filter((one) => isGraded(one) && !isUnanswered(one));
  const right = answers.filter((one) => one.right).length;
  const graded = { size, answered: answers.length, right };
  return { ...marksOf(protocols, work), ...schemed, understanding: questionSetSum(graded, schemed).mark, graded };
}

/** A blank earns nothing, like an average guess. Under the first scheme, it costs as much as a wrong answer. */
export function questionSetSum({ size, answered, right }: Required<Marks>['graded'], { scheme }: SchemeField): MarkSum {
  return answersSum({ asked: size, right, wrong: answered - right }, scheme === undefined);
}

/** The sum for work in which every attempt counts. An instructor's questions that name no concept weigh as one concept. */
export function attemptsSum(protocols: Outlined, evidence: readonly Evidence[]): MarkSum {
  const graded = evidence.filter(({ ungraded }) => !ungraded);
  const concepts = [...allConcepts(protocols), null].flatMap((concept) => {
    const { asked, right, wrong } = countOf(graded, concept);
    return asked === 0 ? [] : [{ concept, asked, right, wrong }];
  });
  return conceptsSum(concepts);
}

/** Counts every attempt. */
export function marksOf(protocols: Outlined, work: Work = NO_WORK): Marks {
  return MARKS([work, protocols], () => countMarks(protocols, work));
}

const MARKS = memo<Marks>();

function countMarks(protocols: Outlined, work: Work): Marks {
  const { evidence, shelved } = work;
  const counts = allConcepts(protocols)
    .map((concept) => [concept, countOf(evidence, concept)] as const)
    .filter(([, { asked }]) => asked > 0);
  const offered = countedActivities(work);
  const done = offered.filter(([, tookPart]) => tookPart).length;
  return {
    ...participationOf(work),
    understanding: shelved?.understanding ?? attemptsSum(protocols, evidence).mark,
    activities: { done, offered: offered.length },
    byConcept: Object.fromEntries(counts),
  };
}

export function participationOf(work: Work): Participation {
  const counted = countedActivities(work).map(([, done]) => done);
  const allExcused = counted.length === 0 && Object.keys(work.activities).length > 0;
  return { participation: percent(counted.filter(Boolean).length, counted.length), ...(allExcused && { allExcused }) };
}

function countOf(evidence: readonly Evidence[], concept: Concept | null): ConceptCount {
  const attempts = evidence.filter((one) => one.concept === concept);
  const outcomes = attempts.map(attemptOutcomeOf);
  const routine = attempts.filter((one) => one.routine).length;
  const count = (outcome: AttemptOutcome): number => outcomes.filter((one) => one === outcome).length;
  const counts = { asked: outcomes.length, right: count('right'), wrong: count('wrong'), helped: count('helped') };
  return routine > 0 ? { ...counts, routine } : counts;
}
