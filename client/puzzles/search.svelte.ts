/** A search that runs in the worker, as the page sees it. */
import { createBirpc, type BirpcReturn } from 'birpc';
import type { Challenge } from '../../shared/paxos/puzzles/challenge.ts';
import type { Move } from '../../shared/paxos/puzzles/position.ts';
import type { Analysis, Progress } from '../../shared/paxos/puzzles/search.ts';
import { channelTo } from '../browser/worker-channel.ts';
import type { SearchListener, SearchWorker } from './search.worker.ts';

const listeners: Partial<Record<number, (progress: Progress) => void>> = {};
let calls: BirpcReturn<SearchWorker, SearchListener> | null = null;
let lastId = 0;

/** If the worker dies, its open calls fail, and the next call starts a new one. */
function connect(): BirpcReturn<SearchWorker, SearchListener> {
  if (calls !== null && !calls.$closed) return calls;
  const worker = new Worker(new URL('./search.worker.ts', import.meta.url), { type: 'module' });
  const opened = createBirpc<SearchWorker, SearchListener>(
    { progress: (id, progress) => listeners[id]?.(progress) },
    channelTo(worker),
  );
  worker.addEventListener('error', () => {
    worker.terminate();
    opened.$close();
  });
  return (calls = opened);
}

export class Search {
  /** Null unless it is running. */
  progress = $state.raw<Progress | null>(null);
  result = $state.raw<Analysis | null>(null);
  /** True if the worker couldn't be loaded, or died. */
  failed = $state(false);
  #id: number | null = null;

  /** Searches from the position after these moves, in place of any earlier search. Returns `stop`, for an effect. */
  start(challenge: Challenge, moves: readonly Move[] = []): () => void {
    this.stop();
    const id = (this.#id = lastId += 1);
    this.progress = { searched: 0, depth: 0 };
    listeners[id] = (progress) => (this.progress = progress);
    const end = (result: Analysis | null): void => {
      if (this.#id !== id) return;
      this.stop();
      this.result = result;
      this.failed = result === null;
    };
    connect()
      .analyse(id, challenge, moves)
      .then(end, () => end(null));
    return () => this.stop();
  }

  /** Stops the search and forgets its result. */
  stop(): void {
    if (this.#id !== null) {
      Reflect.deleteProperty(listeners, this.#id);
      if (calls?.$closed === false) void calls.stop.asEvent(this.#id);
    }
    this.#id = null;
    this.progress = null;
    this.result = null;
    this.failed = false;
  }

  /** The shortest win, once one has been found. */
  get win(): readonly Move[] | null {
    return this.result?.found.kind === 'win' ? this.result.found.moves : null;
  }
}
