import '../../../platform/browser/older-browsers.ts';
import { serveSearches } from '../../../learning/puzzles/search-server.ts';
import { puzzles } from '../../../../shared/protocols/raft/puzzles.ts';

serveSearches(puzzles);
