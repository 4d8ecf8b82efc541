/** What one viewer gets: its own redacted log, numbered anew, of which the last part stays in memory. */
import type { ViewEvent, Viewer } from '../../game/redact.ts';

/** An instructor sees everything, and is given the lines of the record. Others are given events. */
export type Seen = ViewEvent | string;

/** The events of one commit. One text for all of them is quicker to write and to collect than one for each. */
interface Batch {
  /** How many events came before. */
  readonly from: number;
  /** JSON, with commas between the events. */
  readonly text: string;
}

const NOTHING: readonly Seen[] = [];

const listed = (events: readonly unknown[]): string => JSON.stringify(events).slice(1, -1);

/** The events in texts that `after` has returned. */
export const eventsIn = (texts: readonly string[]): readonly ViewEvent[] =>
  JSON.parse(`[${texts.join(',')}]`) as ViewEvent[];

export class ViewerStream {
  readonly viewer: Viewer;
  readonly #keep: number;
  readonly #batches: Batch[] = [];
  #count = 0;
  readonly #added: Seen[] = [];
  /** How many of the added events are on their way to the store. */
  #committing = 0;

  /** It holds the last commit, and all commits that have one of the last `keep` events. */
  constructor(viewer: Viewer, keep: number) {
    this.viewer = viewer;
    this.#keep = keep;
  }

  /** Events that are durable. */
  get count(): number {
    return this.#count;
  }

  /** Seen by this viewer as soon as it is durable. */
  add(seen: Seen): void {
    this.#added.push(seen);
  }

  /** What was added by now goes to the store. What is added from now on waits for the next commit. */
  take(): void {
    this.#committing = this.#added.length;
  }

  /** What was taken is durable now. Returns it. */
  publish(): readonly Seen[] {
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

  /** For a game that is read from the store: this is what came before, a text for each event. */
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
