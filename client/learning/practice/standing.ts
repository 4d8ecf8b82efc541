/** How well a learner knows each concept, and which concepts to practise next. */
import type { Outline } from '#shared/engine/game/outline.ts';
import { conceptsOf, type Concept } from '#shared/learning/questions/concepts.ts';
import type { StoredProgress } from '../progress/stored-progress.ts';

export const PRACTICE_SET_SIZE = 5;
/** This many right answers in a row make a concept solid, whatever came before. */
export const SOLID_STREAK = 3;

/** In the order in which they are practised. */
const LEVELS = ['weak', 'new', 'improving', 'solid'] as const;
export type MasteryLevel = (typeof LEVELS)[number];

export interface ConceptMastery {
  readonly concept: Concept;
  readonly level: MasteryLevel;
  readonly asked: number;
  /** How many of the latest answers were right, and how many were wrong. */
  readonly right: number;
  readonly wrong: number;
  /** How often the concept's rules were broken in games. */
  readonly mistakes: number;
}

/** For the concepts of one protocol. */
export function masteryByConcept(outline: Outline, progress: StoredProgress): readonly ConceptMastery[] {
  return conceptsOf(outline).map((concept) => {
    const { asked = 0, recent = [] } = progress.concepts?.[concept] ?? {};
    const right = recent.filter(Boolean).length;
    const wrong = recent.length - right;
    const mistakes = outline.rules
      .filter(({ id }) => outline.syllabus?.ruleConcepts[id] === concept)
      .reduce((sum, { id }) => sum + (progress.mistakes[id] ?? 0), 0);
    const streak = recent.length - 1 - recent.lastIndexOf(false);
    const faultless = asked === 0 ? 'new' : 'improving';
    const level = streak >= SOLID_STREAK ? 'solid' : wrong + mistakes > 0 ? 'weak' : faultless;
    return { concept, level, asked, right, wrong, mistakes };
  });
}

/** The concepts of the next set. A weak concept is asked twice, unless other weak ones need the room. */
export function nextSet(standings: readonly ConceptMastery[]): readonly Concept[] {
  const ranked = [...standings].sort(
    (a, b) =>
      LEVELS.indexOf(a.level) - LEVELS.indexOf(b.level) ||
      (a.level === 'weak' ? b.wrong + b.mistakes - a.wrong - a.mistakes : 0) ||
      a.asked - b.asked,
  );
  const weak = ranked.filter(({ level }) => level === 'weak');
  return [...weak, ...ranked].slice(0, PRACTICE_SET_SIZE).map(({ concept }) => concept);
}
