/** Stores a learner's answers to lesson questions, and whether each was right given the letters read. */
import { ASKS, type Ask } from '../../shared/lessons/lesson.ts';
import type { Answer } from '../../shared/paxos/lessons/questions.ts';
import { CONCEPTS, type Concept } from '../../shared/paxos/questions/concepts.ts';
import { GameNotes, type Note } from './game-notes.ts';

export interface Answered extends Note {
  readonly ask: Ask;
  readonly answer: Answer;
}

export const answers = new GameNotes<Answered>(
  'asked',
  ({ ask, answer }) =>
    (ASKS as readonly unknown[]).includes(ask) &&
    (answer === null || typeof answer === 'boolean' || (Array.isArray(answer) && answer.every(isText))),
);

const isText = (one: unknown): boolean => typeof one === 'string';

export interface SceneAnswer extends Note {
  /** The concept on which a wrong answer can be made up for. Null if the lesson has to be played again. */
  readonly concept: Concept | null;
}

/** The answers to a scene's questions, by the index of the step that asked. */
export const sceneAnswers = new GameNotes<SceneAnswer>(
  'questions',
  ({ concept }) => concept === null || (CONCEPTS as readonly unknown[]).includes(concept),
);
