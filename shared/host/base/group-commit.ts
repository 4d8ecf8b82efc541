/**
 * Group commit: the appends of all rooms and classes go into one transaction, with one disk flush. While the store
 * fails, the same appends are retried and no command is answered.
 */
import type { Clock } from './clock.ts';
import type { HostMetrics } from './deps.ts';
import type { Append, AppendResult, Store } from './store.ts';

export interface CommitWriter {
  /** Returns the pending appends. It is called once for each commit that the writer was added to. */
  readonly take: () => readonly Append[];
  /** Called when all taken appends are durable. */
  readonly kept: () => void;
  /** Called when another writer has appended first. None of the taken appends was stored. */
  readonly stale: () => void;
}

export interface GroupCommitOptions {
  readonly store: Store;
  readonly clock: Clock;
  readonly metrics: Pick<HostMetrics, 'commit' | 'storeFailures'>;
  /** See `HostDeps`. */
  readonly pacesCommits?: boolean | undefined;
  /** Called when the store fails to write these appends, or when their writer throws. */
  readonly onError: (error: unknown, appends: readonly Append[]) => void;
}

const FIRST_RETRY_MS = 100;
const LONGEST_RETRY_MS = 2000;

/**
 * A commit costs as much as several moves, however little it holds. So commits begin `perWriterMs` apart for each room or class
 * that has written in the last whole `periodMs`. A few rooms never wait, and hundreds share each commit with a dozen others.
 */
const GAP = { perWriterMs: 0.1, mostMs: 25, periodMs: 1000 };

export class GroupCommit {
  readonly #options: GroupCommitOptions;
  readonly #waiting = new Set<CommitWriter>();
  readonly #listeners = new Set<() => void>();
  readonly #idle: (() => void)[] = [];
  #busy = false;
  #stalled = false;
  /** The writers of the current period, and how many the period before had. */
  #period = { until: -Infinity, writers: new Set<CommitWriter>(), before: 0 };
  #nextAt = -Infinity;

  constructor(options: GroupCommitOptions) {
    this.#options = options;
  }

  /** The store refuses to write at the moment. */
  get stalled(): boolean {
    return this.#stalled;
  }

  onStall(listener: () => void): void {
    this.#listeners.add(listener);
  }

  add(writer: CommitWriter): void {
    this.#waiting.add(writer);
    if (this.#busy) return;
    this.#busy = true;
    const { clock } = this.#options;
    const commit = (): void => void this.#commitAll();
    const wait = this.#nextAt - clock.now();
    // Other requests from this event loop turn join this commit. Later ones collect while the disk is busy.
    if (wait < 1) clock.soon(commit);
    else clock.after(wait, commit);
  }

  /** Resolves when everything that was added is durable. */
  async drained(): Promise<void> {
    if (this.#busy) await new Promise<void>((resolve) => this.#idle.push(resolve));
  }

  async #commitAll(): Promise<void> {
    const writers = [...this.#waiting];
    this.#waiting.clear();
    if (this.#options.pacesCommits) this.#pace(writers);
    const taken = writers.map((writer) => tie(writer.take()));
    const results = await this.#persist(taken.flat());
    let at = 0;
    writers.forEach((writer, i) => {
      const count = taken[i]?.length ?? 0;
      const stale = results.slice(at, at + count).includes('stale');
      at += count;
      this.#notify(writer, stale, taken[i] ?? []);
    });
    this.#busy = false;
    const [next] = this.#waiting;
    if (next) this.add(next);
    else for (const resolve of this.#idle.splice(0)) resolve();
  }

  #pace(writers: readonly CommitWriter[]): void {
    const now = this.#options.clock.now();
    const last = this.#period;
    if (now >= last.until) {
      const before = now < last.until + GAP.periodMs ? last.writers.size : 0;
      this.#period = { until: now + GAP.periodMs, writers: new Set(), before };
    }
    for (const writer of writers) this.#period.writers.add(writer);
    this.#nextAt = now + Math.min(GAP.mostMs, GAP.perWriterMs * this.#period.before);
  }

  /** An error in one room must not stop the others. That room is reloaded from its log. */
  #notify(writer: CommitWriter, stale: boolean, appends: readonly Append[]): void {
    if (!stale) {
      try {
        writer.kept();
        return;
      } catch (error) {
        this.#options.onError(error, appends);
      }
    }
    writer.stale();
  }

  async #persist(appends: readonly Append[]): Promise<readonly AppendResult[]> {
    const { store, clock, metrics, onError } = this.#options;
    for (let wait = FIRST_RETRY_MS; ; wait = Math.min(LONGEST_RETRY_MS, wait * 2)) {
      const start = clock.now();
      try {
        const results = await store.commit(appends);
        metrics.commit.observe((clock.now() - start) / 1000);
        this.#setStalled(false);
        return results;
      } catch (error) {
        metrics.storeFailures.inc();
        if (!this.#stalled) onError(error, appends);
        // A retry cannot fix an invalid append. The writers are reloaded from their logs.
        if (error instanceof RangeError) return appends.map((): AppendResult => 'stale');
        this.#setStalled(true);
        await new Promise<void>((resolve) => {
          clock.after(wait, resolve);
        });
      }
    }
  }

  #setStalled(stalled: boolean): void {
    if (this.#stalled === stalled) return;
    this.#stalled = stalled;
    for (const listener of this.#listeners) listener();
  }
}

/** A room and its game change together, so the store keeps all of one writer's appends, or none. */
function tie(appends: readonly Append[]): readonly Append[] {
  return appends.length < 2 ? appends : appends.map((one, i) => ({ ...one, tied: i > 0 }));
}
