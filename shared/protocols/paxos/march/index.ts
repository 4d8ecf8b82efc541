/** The march, with all its parts. In a class, it has Paxos's questions and puzzles. */
import { defineFullProtocol } from '../../../full-protocol.ts';
import { puzzles } from '../puzzles/model.ts';
import { questions } from '../questions/generate.ts';
import { hosted } from './hosted.ts';
import { teaching } from './teaching.ts';

export const march = defineFullProtocol(hosted, { ...hosted, teaching, questions, puzzles });
