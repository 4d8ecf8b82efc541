/** Runs the puzzles' search in a worker, so that the page stays usable. */
import { createBirpc } from 'birpc';
import { startIn, type Model, type Types } from '#shared/learning/puzzles/part.ts';
import { analyse, type PuzzleAnalysis, type SearchProgress } from '#shared/learning/puzzles/search.ts';
import { rpcChannelTo } from '../../platform/browser/worker-channel.ts';

export interface SearchListener {
  progress(id: number, progress: SearchProgress): void;
}

export interface SearchWorker {
  /** Null if the search was stopped. */
  analyse(id: number, challenge: object, moves: readonly object[]): Promise<PuzzleAnalysis | null>;
  stop(id: number): void;
}

export function serveSearches<T extends Types>(model: Model<T>): void {
  const running = new Set<number>();
  const functions: SearchWorker = {
    async analyse(id, challenge, moves) {
      running.add(id);
      const steps = analyse(model, challenge, model.positionsOf(challenge, moves, startIn(model, challenge)));
      while (running.has(id)) {
        const step = steps.next();
        if (step.done === true) {
          running.delete(id);
          return step.value;
        }
        void page.progress.asEvent(id, step.value);
        // Yields to the event loop, so that a stop request can arrive.
        await new Promise((resolve) => setTimeout(resolve));
      }
      return null;
    },
    stop: (id) => void running.delete(id),
  };
  const page = createBirpc<SearchListener, SearchWorker>(functions, rpcChannelTo(self));
}
