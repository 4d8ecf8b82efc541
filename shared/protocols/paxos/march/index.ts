/** The march's full protocol object. In a class, it uses Paxos's questions and puzzles. */
import { defineFullProtocol } from '#shared/full-protocol.ts';
import { puzzles } from '../puzzles/model.ts';
import { questions } from '../questions/generate.ts';
import { hosted } from './hosted.ts';
import { teaching } from './teaching.ts';

export const march = defineFullProtocol(hosted, { ...hosted, teaching, questions, puzzles });
