import { defineFullProtocol } from '../../full-protocol.ts';
import { teaching } from './class/teaching.ts';
import { hosted } from './hosted.ts';
import { lessonIn } from './lessons/files/check.ts';
import { lessons } from './lessons/lessons.ts';
import { withoutScript } from './lessons/scripts/format.ts';
import { puzzles } from './puzzles/model.ts';
import { workshop } from './puzzles/workshop.ts';
import { questions } from './questions/generate.ts';

export const paxos = defineFullProtocol(hosted, {
  ...hosted,
  lessons,
  lessonFiles: { lessonIn, asHomework: withoutScript },
  teaching,
  questions,
  puzzles,
  workshop,
});
