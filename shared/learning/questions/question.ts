import type { Outline } from '../../engine/game/outline.ts';
import { protocolOfTopic, type Concept, type Misconception, type Topic } from './concepts.ts';
import type { QuestionFront, QuestionGenerator, Solution } from './part.ts';

export type PosedQuestion = QuestionFront<Concept>;
export type Question = PosedQuestion & Solution<Misconception>;

/** Protocols, for code that only generates questions. */
export type QuestionSources = readonly { readonly outline: Outline; readonly questions?: QuestionGenerator }[];

/** A seed without this prefix belongs to version 1. */
const VERSIONED = /^v(\d+):/;

/** The highest version that any protocol's generator has, for code that hasn't loaded them all. It is stored with a new scene. */
export const NEWEST_GENERATOR = 3;

const newestVersionOf = ({ questions }: QuestionSources[number]): number => (questions?.revisions?.length ?? 0) + 1;

/** The version that is stored with a class's new work. */
export const newestGenerator = (protocols: QuestionSources): number => Math.max(...protocols.map(newestVersionOf));

/** Which generator a meeting's step or a homework draws from. Without it, that is version 1. */
export interface GeneratorField {
  readonly generator?: number;
}

export function generatorField(generator: number | undefined): GeneratorField {
  return generator === undefined || generator === 1 ? {} : { generator };
}

/** Marks a seed with a `generator` version, or with the protocol's newest if that is lower. */
export function versionedSeed(protocol: QuestionSources[number], seed: string, generator: number): string {
  const version = Math.min(generator, newestVersionOf(protocol));
  return version === 1 ? seed : `v${version}:${seed}`;
}

export function unversionedSeed(seed: string): string {
  return seed.replace(VERSIONED, '');
}

export function versionOfSeed(seed: string): number {
  return Number(VERSIONED.exec(seed)?.[1] ?? 1);
}

/** The same arguments give the same question in every release, because the seed says which version generates it. */
export function generateQuestion(protocols: QuestionSources, topic: Topic, seed: string): Question {
  const { outline, questions } = protocolOfTopic(protocols, topic);
  const version = versionOfSeed(seed);
  const generate = version === 1 ? questions?.generate : questions?.revisions?.[version - 2];
  if (generate === undefined) throw new RangeError(`${outline.id} has no version ${version} of its questions`);
  return generate(topic, seed);
}

/** A question from the newest version, for a caller that doesn't store its seed. */
export function newQuestion(protocols: QuestionSources, topic: Topic, seed: string): Question {
  return generateQuestion(protocols, topic, versionedSeed(protocolOfTopic(protocols, topic), seed, NEWEST_GENERATOR));
}
