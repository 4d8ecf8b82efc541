/** Stores a learner's answers to a version-1 lesson's questions, and whether each was right given the letters read. */
import { FIXED_QUESTION_KINDS, type FixedQuestionKind } from '#shared/protocols/paxos/lessons/scripts/format.ts';
import type { OldAnswer } from '#shared/protocols/paxos/lessons/scripts/questions.ts';
import { GameNotes, type ResultNote } from '#client/learning/lessons/game-notes.ts';

export interface ScriptAnswer extends ResultNote {
  readonly ask: FixedQuestionKind;
  readonly answer: OldAnswer;
}

export const scriptAnswers = new GameNotes<ScriptAnswer>(
  'asked',
  ({ ask, answer }) =>
    (FIXED_QUESTION_KINDS as readonly unknown[]).includes(ask) &&
    (answer === null || typeof answer === 'boolean' || (Array.isArray(answer) && answer.every(isText))),
);

const isText = (one: unknown): boolean => typeof one === 'string';
