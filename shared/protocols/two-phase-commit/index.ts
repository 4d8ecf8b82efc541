import { defineFullProtocol } from '../../full-protocol.ts';
import { hosted } from './hosted.ts';
import { puzzles } from './puzzles/model.ts';
import { questions } from './questions/generate.ts';
import { teaching } from './teaching.ts';

export const twoPhaseCommit = defineFullProtocol(hosted, { ...hosted, puzzles, questions, teaching });
