import '#client/platform/browser/older-browsers.ts';
import { serveSearches } from '#client/learning/puzzles/search-server.ts';
import { puzzles } from '#shared/protocols/two-phase-commit/puzzles/model.ts';

serveSearches(puzzles);
