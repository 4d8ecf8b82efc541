/** Runs the puzzles' search in a worker, so that the page stays usable. */
import '../browser/older-browsers.ts';
import { createBirpc } from 'birpc';
import { startOf, type Challenge } from '../../shared/paxos/puzzles/challenge.ts';
import { positionsOf, type Move } from '../../shared/paxos/puzzles/position.ts';
import { analyse, type Analysis, type Progress } from '../../shared/paxos/puzzles/search.ts';
import { channelTo } from '../browser/worker-channel.ts';

export interface SearchListener {
  progress(id: number, progress: Progress): void;
}

const running = new Set<number>();

const FUNCTIONS = {
  /** Null if the search was stopped. */
  async analyse(id: number, challenge: Challenge, moves: readonly Move[]): Promise<Analysis | null> {
    running.add(id);
    const steps = analyse(challenge, positionsOf(challenge, moves, startOf(challenge)));
    while (running.has(id)) {
      const step = steps.next();
      if (step.done === true) {
        running.delete(id);
        return step.value;
      }
      void page.progress.asEvent(id, step.value);
      // Lets a request to stop come in.
      await new Promise((resolve) => setTimeout(resolve));
    }
    return null;
  },
  stop(id: number): void {
    running.delete(id);
  },
};
export type SearchWorker = typeof FUNCTIONS;

const page = createBirpc<SearchListener, SearchWorker>(FUNCTIONS, channelTo(self));
