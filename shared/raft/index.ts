/** Raft, with all its parts. */
import { defineBaseProtocol } from '../full-protocol.ts';
import { outline } from './outline.ts';
import { puzzles } from './puzzles.ts';
import { questions } from './questions/generate.ts';

export const raft = defineBaseProtocol(outline, { questions, puzzles });
