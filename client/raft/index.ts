/** All that Raft supplies to the page. */
import { raft } from '../../shared/raft/index.ts';
import { defineBasePage } from '../protocol.ts';
import puzzleKit from './puzzles/kit.ts';

export default defineBasePage(raft, { puzzleKit });
