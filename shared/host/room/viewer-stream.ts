/** One viewer's redacted log, with its own numbering. The tail of the log stays in memory. */
import type { Viewer, ViewEvent } from '../../engine/game/redact.ts';

/** An instructor sees everything and gets the lines of the record. Other viewers get events. */
export type ViewerLogEntry = ViewEvent | string;

/** The events of one commit. One string per commit is faster to write and garbage-collect than one per event. */
interface Batch {
  /** How many events came before. */
  readonly from: number;
  /** JSON, with commas between the events. */
  readonly text: string;
}

const NOTHING: readonly ViewerLogEntry[] = [];

const listed = (events: readonly unknown[]): string => JSON.stringify(events).slice(1, -1);

export const eventsIn = (texts: readonly string[]): readonly ViewEvent[] =>
  JSON.parse(`[${texts.join(',')}]`) as ViewEvent[];

export class ViewerStream {
  readonly viewer: Viewer;
  readonly #keep: number;
  readonly #batches: Batch[] = [];
  #count = 0;
  readonly #added: ViewerLogEntry[] = [];
  /** How many of the added events are on their way to the store. */
  #committing = 0;

  /** Keeps in memory the last commit, and every commit that contains one of the last `keep` events. */
  constructor(viewer: Viewer, keep: number) {
    this.viewer = viewer;
    this.#keep = keep;
  }

  /** The number of durable events. */
  get count(): number {
    return this.#count;
  }

  /** Adds an event. The viewer sees it once it is durable. Returns the log's length with it. */
  add(seen: ViewerLogEntry): number {
    return this.#count + this.#added.push(seen);
  }

  /** Marks the events added so far as being committed. Later events wait for the next commit. */
  take(): void {
    this.#committing = this.#added.length;
  }

  /** Publishes and returns the taken events, which are now durable. */
  publish(): readonly ViewerLogEntry[] {
    if (this.#committing === 0) return NOTHING;
    const news = this.#added.splice(0, this.#committing);
    this.#committing = 0;
    this.#push(news.length, news.every((seen) => typeof seen === 'string') ? news.join(',') : listed(news));
    return news;
  }

  /** The events after the first `from`, one or more in each text. Null where they are no longer in memory. */
  after(from: number): readonly string[] | null {
    if (from >= this.#count) return [];
    const index = this.#batches.findLastIndex((batch) => batch.from <= from);
    if (index < 0) return null;
    return this.#batches
      .slice(index)
      .map((batch) => (batch.from < from ? listed(eventsIn([batch.text]).slice(from - batch.from)) : batch.text));
  }

  /** Restores the earlier events of a game loaded from the store. Each text is one event. */
  restore(texts: readonly string[]): void {
    this.#count = Math.max(0, texts.length - this.#keep);
    for (const text of texts.slice(this.#count)) this.#push(1, text);
  }

  #push(count: number, text: string): void {
    this.#batches.push({ from: this.#count, text });
    this.#count += count;
    while ((this.#batches[1]?.from ?? Infinity) <= this.#count - this.#keep) this.#batches.shift();
  }
}
