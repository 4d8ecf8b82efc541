/** Two-phase commit, with all its parts. */
import type { FullProtocol } from '../full-protocol.ts';
import { hosting } from './hosting.ts';
import { lessons } from './lessons/lessons.ts';
import { protocol } from './protocol.ts';
import { puzzles } from './puzzles/model.ts';
import { questions } from './questions/generate.ts';
import { settingsSchema } from './settings-schema.ts';
import { teaching } from './teaching.ts';

export const twoPhaseCommit = {
  ...protocol,
  puzzles,
  questions,
  teaching,
  hosting,
  settingsSchema,
  lessons,
} as unknown as FullProtocol;
