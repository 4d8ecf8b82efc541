/** The concepts that the course teaches, and the misconceptions about them. No two protocols share an id. */
import type { Outline, Outlined, Sides, Syllabus } from '../../engine/game/outline.ts';
import type { RuleId } from '../../engine/game/verdict.ts';

export type Concept = string;
/** A concept, or a narrower subject of a scene's question. */
export type Topic = string;
export type Misconception = string;

const syllabuses = (protocols: Outlined): readonly Syllabus[] =>
  protocols.flatMap(({ outline }) => outline.syllabus ?? []);

export const conceptsOf = ({ syllabus }: Outline): readonly Concept[] => syllabus?.concepts ?? [];

/** A set of questions should keep to one protocol: see `conceptsOf`. */
export const allConcepts = (protocols: Outlined): readonly Concept[] =>
  syllabuses(protocols).flatMap(({ concepts }) => concepts);

export function isCore(protocols: Outlined, concept: Concept): boolean {
  return syllabuses(protocols).some(({ core }) => core.includes(concept));
}

/** The protocol that a concept or another topic belongs to. */
export function protocolOfTopic<P extends Outlined[number]>(protocols: readonly P[], topic: Topic): P {
  const owner = protocols.find(({ outline }) => outline.syllabus?.topics.includes(topic));
  if (owner === undefined) throw new RangeError(`unknown topic: ${topic}`);
  return owner;
}

export function isAboutOwnGame(protocols: Outlined, topic: Topic): boolean {
  return syllabuses(protocols).some(({ ownGameTopics }) => ownGameTopics.includes(topic));
}

function conceptIn(protocols: Outlined, table: 'ruleConcepts' | 'misconceptions', id: string): Concept {
  return syllabuses(protocols).find((syllabus) => Object.hasOwn(syllabus[table], id))?.[table][id] ?? id;
}

/** `answered` is the kind of letter that the move answers. */
export function conceptOfRule(protocols: Outlined, rule: RuleId, answered = ''): Concept {
  const [exception] = syllabuses(protocols).flatMap(({ replyConcepts }) => replyConcepts?.[rule]?.[answered] ?? []);
  return exception ?? conceptIn(protocols, 'ruleConcepts', rule);
}

export function leadsToBreaking(protocols: Outlined, misconception: Misconception, rule: RuleId): boolean {
  return syllabuses(protocols).some(({ ruleBeliefs }) => ruleBeliefs?.[rule]?.includes(misconception));
}

/** Undefined for a concept that no habit gets partly right. */
export function sidesOf(protocols: Outlined, concept: Concept): Sides | undefined {
  return protocols.find(({ outline }) => outline.syllabus?.sides?.needed[concept])?.outline.syllabus?.sides;
}

export const conceptOfMisconception = (protocols: Outlined, misconception: Misconception): Concept =>
  conceptIn(protocols, 'misconceptions', misconception);

export function conceptOfPuzzle(protocols: Outlined, id: string): Concept | undefined {
  const [misconception] = protocols.flatMap(({ outline }) => outline.refutes?.[id] ?? []);
  return misconception === undefined ? undefined : conceptOfMisconception(protocols, misconception);
}
