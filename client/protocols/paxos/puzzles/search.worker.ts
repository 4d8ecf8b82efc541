import '#client/platform/browser/older-browsers.ts';
import { serveSearches } from '#client/learning/puzzles/search-server.ts';
import { puzzles } from '#shared/protocols/paxos/puzzles/model.ts';

serveSearches(puzzles);
