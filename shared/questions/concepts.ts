/** The concepts that the course teaches in all protocols, and the misconceptions about them. */
import { OUTLINES, protocolIdOf, type Named, type ProtocolId, type RuleId } from '../protocols.ts';
import type { Syllabus } from './part.ts';

type AnyOutline = (typeof OUTLINES)[number];
type KeyOfAny<T> = T extends unknown ? keyof T : never;

export type Concept = AnyOutline['concepts'][number];
export type Topic = AnyOutline['topics'][number];
export type Misconception = KeyOfAny<AnyOutline['misconceptions']>;

const SYLLABUSES: readonly (Syllabus & { readonly id: ProtocolId })[] = OUTLINES;

/** Of every protocol. A set of questions should keep to one: see `conceptsOf`. */
export const ALL_CONCEPTS: readonly Concept[] = OUTLINES.flatMap(({ concepts }) => concepts);
export const ALL_TOPICS: readonly Topic[] = OUTLINES.flatMap(({ topics }) => topics);

export function conceptsOf(named: Named): readonly Concept[] {
  return OUTLINES.find(({ id }) => id === protocolIdOf(named))?.concepts ?? [];
}

export function isCore(concept: Concept): boolean {
  return SYLLABUSES.some(({ core }) => core.includes(concept));
}

/** The protocol that a concept or another topic belongs to. */
export function protocolOfTopic(topic: Topic): { readonly protocol: ProtocolId } {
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

export const conceptOfRule = (rule: RuleId): Concept => RULE_CONCEPTS[rule];
export const conceptOfMisconception = (misconception: Misconception): Concept => MISCONCEPTION_CONCEPTS[misconception];
