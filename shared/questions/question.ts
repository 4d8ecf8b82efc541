/** Generated questions of any protocol. */
import type { Outline } from '../game/outline.ts';
import type { PlayerView } from '../game/view.ts';
import { protocolOfTopic, type Concept, type Misconception, type Topic } from './concepts.ts';
import type { Keyed, Posed, Questions } from './part.ts';

export type PosedQuestion = Posed<Concept>;
export type Question = Keyed<Concept, Misconception>;

/** Protocols, for code that only generates questions. */
export type QuestionSources = readonly { readonly outline: Outline; readonly questions?: Questions }[];

/** The same arguments always give the same question. Only a topic about the player's own game needs the view. */
export function generateQuestion(protocols: QuestionSources, topic: Topic, seed: string, view?: PlayerView): Question {
  const { outline, questions } = protocolOfTopic(protocols, topic);
  if (questions === undefined) throw new RangeError(`${outline.id} has a syllabus but no questions`);
  return questions.generate(topic, seed, view);
}
