/** Raft, with all its parts. */
import { defineBaseProtocol } from '../full-protocol.ts';
import { outline } from './outline.ts';
import { puzzles } from './puzzles.ts';

export const raft = defineBaseProtocol(outline, { puzzles });
