/** Stores a learner's answers to a version-1 lesson's questions, and whether each was right given the letters read. */
import { ASKS, type Ask } from '../../../shared/compat/lessons/format.ts';
import type { Answer } from '../../../shared/compat/lessons/questions.ts';
import { GameNotes, type Note } from '../../learning/lessons/game-notes.ts';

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
