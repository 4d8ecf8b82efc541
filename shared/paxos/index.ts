/** Basic Paxos, with all its parts. */
import type { FullProtocol } from '../full-protocol.ts';
import { teaching } from './class/teaching.ts';
import { lessonFiles } from './lessons/files/check.ts';
import { lessons } from './lessons/lessons.ts';
import { protocol } from './protocol.ts';
import { puzzles } from './puzzles/model.ts';
import { questions } from './questions/generate.ts';
import { forking } from './room/forks.ts';
import { hosting } from './room/hosting.ts';
import { settingsSchema } from './room/settings-schema.ts';

export const paxos = {
  ...protocol,
  lessons,
  lessonFiles,
  teaching,
  questions,
  puzzles,
  hosting,
  settingsSchema,
  forking,
} as unknown as FullProtocol;
