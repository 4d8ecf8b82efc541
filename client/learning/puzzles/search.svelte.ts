import type { BirpcReturn } from 'birpc';
import type { Types } from '#shared/learning/puzzles/part.ts';
import type { PuzzleAnalysis, SearchProgress } from '#shared/learning/puzzles/search.ts';
import { startWorkerRpc } from '../../platform/browser/worker-calls.ts';
import type { PuzzleKit } from './kit.ts';
import type { SearchListener, SearchWorker } from './search-server.ts';

type Calls = BirpcReturn<SearchWorker, SearchListener>;

const listeners: Partial<Record<number, (progress: SearchProgress) => void>> = {};
/** One worker for each protocol. */
// eslint-disable-next-line svelte/prefer-svelte-reactivity -- No page reads it.
const workers = new Map<string, Calls>();
let lastId = 0;

/** If the worker dies, its open calls fail, and the next call starts a new one. */
function connect(script: string): Calls {
  const calls = workers.get(script);
  if (calls?.$closed === false) return calls;
  const opened = startWorkerRpc<SearchWorker, SearchListener>(script, {
    progress: (id, progress) => listeners[id]?.(progress),
  });
  workers.set(script, opened);
  return opened;
}

export class PuzzleSearch<T extends Types = Types> {
  /** Null unless the search is running. */
  progress = $state.raw<SearchProgress | null>(null);
  result = $state.raw<PuzzleAnalysis<T['move']> | null>(null);
  /** True if the worker couldn't be loaded, or died. */
  failed = $state(false);
  #id: number | null = null;
  readonly #script: string;

  constructor({ searchScript }: PuzzleKit<T>) {
    this.#script = searchScript;
  }

  /** Searches from the position after these moves, in place of any earlier search. Returns `stop`, for an effect. */
  start(challenge: T['challenge'], moves: readonly T['move'][] = []): () => void {
    this.stop();
    const id = (this.#id = lastId += 1);
    this.progress = { searched: 0, depth: 0 };
    listeners[id] = (progress) => (this.progress = progress);
    const end = (result: PuzzleAnalysis | null): void => {
      if (this.#id !== id) return;
      this.stop();
      this.result = result;
      this.failed = result === null;
    };
    connect(this.#script)
      .analyse(id, challenge, moves)
      .then(end, () => end(null));
    return () => this.stop();
  }

  stop(): void {
    if (this.#id !== null) {
      Reflect.deleteProperty(listeners, this.#id);
      const calls = workers.get(this.#script);
      if (calls?.$closed === false) void calls.stop.asEvent(this.#id);
    }
    this.#id = null;
    this.progress = null;
    this.result = null;
    this.failed = false;
  }

  get win(): readonly T['move'][] | null {
    return this.result?.found.kind === 'win' ? this.result.found.moves : null;
  }
}
