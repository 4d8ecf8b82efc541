import '../../browser/older-browsers.ts';
import { serveSearches } from '../../puzzles/search-server.ts';
import { puzzles } from '../../../shared/two-phase-commit/puzzles/model.ts';

serveSearches(puzzles);
