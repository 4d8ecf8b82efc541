import { defineBaseProtocol } from '../../full-protocol.ts';
import { outline } from './outline.ts';
import { puzzles } from './puzzles.ts';
import { questions } from './questions/generate.ts';
import { workshop } from './workshop.ts';

export const raft = defineBaseProtocol(outline, { questions, puzzles, workshop });
