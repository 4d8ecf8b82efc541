/** What a page needs to play Paxos's puzzles. */
import { definePuzzles } from '../../protocol.ts';
import puzzleKit from './puzzles/kit.ts';

export default definePuzzles({ puzzleKit });
