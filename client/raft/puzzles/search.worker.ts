import '../../browser/older-browsers.ts';
import { serveSearches } from '../../puzzles/search-server.ts';
import { puzzles } from '../../../shared/raft/puzzles.ts';

serveSearches(puzzles);
