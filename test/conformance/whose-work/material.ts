/** The people, the agenda and the homework of a random term. */
import { shortestSolution } from '#shared/learning/puzzles/puzzles.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';
import { IN_A_ROW } from './model.ts';

/** She comes to every meeting and does nothing, because an activity in an empty room doesn't count. */
export const BYSTANDER = 'Zoe Quist';
export const ANA = 'Ana Garcia';
export const TYPING_ERROR = 'Ana Gracia';
export const ROSTER = [ANA, 'Ben Okafor', '王小明', BYSTANDER];
/** Cy enrols late. */
export const COURSE = [...ROSTER, 'Cy Lindqvist'];
export const TYPED_NAMES = [ANA, ANA, ANA, ANA, TYPING_ERROR, 'Ben Okafor', 'Xiaoming Wang', 'Cy Lindqvist'] as const;

export const emailOf = (name: string): string => `student${COURSE.indexOf(name)}@example.edu`;

export const CONCEPTS = ['promising', 'accepting'];
const PUZZLE = 'accept-everything';
export const SOLUTION = { type: 'solve', puzzle: PUZZLE, moves: shortestSolution(ALL_PROTOCOLS, PUZZLE) };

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

/** The battles only give out seats, and are over too soon to count. The exit ticket has five questions. */
export const AGENDA = [
  { kind: 'arrive', minutes: 3 },
  { kind: 'warm-up', minutes: 3, puzzle: PUZZLE },
  { kind: 'battles', minutes: 3 },
  { kind: 'vote', minutes: 3, question: QUESTION },
  { kind: 'ticket', minutes: 3 },
];

/** For each kind of homework, its size and the fields of the command that assigns it. */
export const HOMEWORK = {
  mastery: { size: 2, task: { kind: 'questions', concepts: CONCEPTS, count: 2 * IN_A_ROW, inARow: IN_A_ROW } },
  'one-attempt': { size: 3, task: { kind: 'questions', concepts: CONCEPTS, count: 3 } },
  sealed: { size: 2, task: { kind: 'own', sealed: true, questions: [QUESTION, { ...QUESTION, text: 'And now?' }] } },
  lesson: { size: 3, lesson: LESSON.id, own: true },
};
