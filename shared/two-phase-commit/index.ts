/** Two-phase commit, with all its parts. */
import type { FullProtocol } from '../full-protocol.ts';
import { hosted } from './hosted.ts';
import { lessons } from './lessons/lessons.ts';
import { puzzles } from './puzzles/model.ts';
import { questions } from './questions/generate.ts';
import { teaching } from './teaching.ts';

export const twoPhaseCommit = {
  ...hosted,
  puzzles,
  questions,
  teaching,
  lessons,
} as unknown as FullProtocol;
