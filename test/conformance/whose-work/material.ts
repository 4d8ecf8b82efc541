/** The agenda and the homework of a random term. */
import { shortestSolution } from '#shared/learning/puzzles/puzzles.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';
import type { HomeworkKind } from './history.ts';
import { IN_A_ROW } from './model.ts';

export const CONCEPTS = ['promising', 'accepting'];

const PUZZLES = ['accept-everything', 'no-report'];
export const SOLUTIONS = PUZZLES.map((puzzle) => ({
  type: 'solve',
  puzzle,
  moves: shortestSolution(ALL_PROTOCOLS, puzzle),
}));

/** Its right option is `a`. */
const QUESTION = { text: 'Which is right?', options: ['This', 'That'], answer: 0 };

/** It has two decisions and a question, each on a concept of its own. Its letters arrive at once. */
export const LESSON = {
  ...oneOfficer,
  id: 'quick',
  pace: [0, 0],
  dawn: 0,
  valley: { ...oneOfficer.valley, walk: [0, 0] },
};

export const AGENDA = [
  { kind: 'arrive', minutes: 3 },
  { kind: 'warm-up', minutes: 3, puzzle: PUZZLES[0] },
  { kind: 'vote', minutes: 3, question: QUESTION },
  { kind: 'ticket', minutes: 3 },
];

export const ACTIVITIES = AGENDA.slice(1).map(({ kind }) => kind);

/** For each kind of homework, its items for the model, and the fields of the command that assigns it. */
export const HOMEWORK: Record<HomeworkKind, { items: readonly string[]; fields: object }> = {
  mastery: { items: CONCEPTS, fields: { task: { kind: 'questions', concepts: CONCEPTS, count: 4, inARow: IN_A_ROW } } },
  'one-attempt': { items: ['1', '2', '3'], fields: { task: { kind: 'questions', concepts: CONCEPTS, count: 3 } } },
  own: {
    items: ['1', '2'],
    fields: { task: { kind: 'own', questions: [QUESTION, { ...QUESTION, text: 'And now?' }] } },
  },
  puzzles: { items: PUZZLES, fields: { task: { kind: 'puzzles', puzzles: PUZZLES } } },
  lesson: { items: ['1', '2', '3'], fields: { lesson: LESSON.id, own: true } },
};
