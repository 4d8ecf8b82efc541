import '../../browser/older-browsers.ts';
import { serveSearches } from '../../puzzles/search-server.ts';
import { puzzles } from '../../../shared/paxos/puzzles/model.ts';

serveSearches(puzzles);
