import type { Outline } from '../../engine/game/outline.ts';
import { protocolOfTopic, type Concept, type Misconception, type Topic } from './concepts.ts';
import type { QuestionFront, QuestionGenerator, Solution } from './part.ts';

export type PosedQuestion = QuestionFront<Concept>;
export type Question = PosedQuestion & Solution<Misconception>;

/** Protocols, for code that only generates questions. */
export type QuestionSources = readonly { readonly outline: Outline; readonly questions?: QuestionGenerator }[];

/** A seed without this prefix belongs to version 1. */
const VERSIONED = /^v(\d+):/;

/** Marks a seed with the newest version of the topic's generator. Use it for every question that is drawn afresh. */
export function versionedSeed(protocols: QuestionSources, topic: Topic, seed: string): string {
  const revisions = protocolOfTopic(protocols, topic).questions?.revisions ?? [];
  return revisions.length === 0 ? seed : `v${revisions.length + 1}:${seed}`;
}

/** The same arguments give the same question in every release, because the seed says which version generates it. */
export function generateQuestion(protocols: QuestionSources, topic: Topic, seed: string): Question {
  const { outline, questions } = protocolOfTopic(protocols, topic);
  const version = Number(VERSIONED.exec(seed)?.[1] ?? 1);
  const generate = version === 1 ? questions?.generate : questions?.revisions?.[version - 2];
  if (generate === undefined) throw new RangeError(`${outline.id} has no version ${version} of its questions`);
  return generate(topic, seed);
}

/** A question from the newest version, for a caller that doesn't store its seed. */
export function newQuestion(protocols: QuestionSources, topic: Topic, seed: string): Question {
  return generateQuestion(protocols, topic, versionedSeed(protocols, topic, seed));
}
