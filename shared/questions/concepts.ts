/** The concepts that the course teaches in all protocols, and the misconceptions about them. */
import { protocolIdOf, type Named } from '../game/protocol-id.ts';
import type { RuleId } from '../game/verdict.ts';
import { OUTLINES } from '../protocols.ts';
import type { Syllabus } from '../game/outline.ts';

export type Concept = string;
/** A concept, or a narrower subject of a scene's question. */
export type Topic = string;
export type Misconception = string;

const SYLLABUSES: readonly (Syllabus & { readonly id: string })[] = OUTLINES.map(({ id, syllabus }) => ({
  id,
  ...syllabus,
}));

/** Of every protocol. A set of questions should keep to one: see `conceptsOf`. */
export const ALL_CONCEPTS: readonly Concept[] = SYLLABUSES.flatMap(({ concepts }) => concepts);
export const ALL_TOPICS: readonly Topic[] = SYLLABUSES.flatMap(({ topics }) => topics);

export function conceptsOf(named: Named): readonly Concept[] {
  return SYLLABUSES.find(({ id }) => id === protocolIdOf(named))?.concepts ?? [];
}

export function isCore(concept: Concept): boolean {
  return SYLLABUSES.some(({ core }) => core.includes(concept));
}

/** The protocol that a concept or another topic belongs to. */
export function protocolOfTopic(topic: Topic): { readonly protocol: string } {
  const owner = SYLLABUSES.find(({ topics }) => topics.includes(topic));
  if (owner === undefined) throw new RangeError(`unknown topic: ${topic}`);
  return { protocol: owner.id };
}

export function isAboutOwnGame(topic: string): boolean {
  return SYLLABUSES.some(({ ownGameTopics }) => ownGameTopics.includes(topic));
}

const merged = (table: 'ruleConcepts' | 'misconceptions'): object =>
  Object.fromEntries(SYLLABUSES.flatMap((syllabus) => Object.entries(syllabus[table])));

const RULE_CONCEPTS = merged('ruleConcepts') as Readonly<Record<RuleId, Concept>>;
const MISCONCEPTION_CONCEPTS = merged('misconceptions') as Readonly<Record<Misconception, Concept>>;

export const conceptOfRule = (rule: RuleId): Concept => RULE_CONCEPTS[rule] ?? rule;
export const conceptOfMisconception = (misconception: Misconception): Concept =>
  MISCONCEPTION_CONCEPTS[misconception] ?? misconception;
