/** Generated questions of any protocol. Load that protocol's `questions` part before you generate one. */
import type { PlayerView } from '../game/view.ts';
import { partOf } from '../protocols.ts';
import { protocolOfTopic, type Concept, type Misconception, type Topic } from './concepts.ts';
import type { Keyed, Posed } from './part.ts';

export type PosedQuestion = Posed<Concept>;
export type Question = Keyed<Concept, Misconception>;

/** The same arguments always give the same question. Only a topic about the player's own game needs the view. */
export function generateQuestion(topic: Topic, seed: string, view?: PlayerView): Question {
  return partOf(protocolOfTopic(topic), 'questions').generate(topic, seed, view) as Question;
}
