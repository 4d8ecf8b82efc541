import { definePuzzles } from '../../protocol.ts';
import puzzleKit from './puzzles/kit.ts';

export default definePuzzles({ puzzleKit });
