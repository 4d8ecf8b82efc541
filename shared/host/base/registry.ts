/** All rooms, or all classes, by code. An item that is not in memory is loaded on request. */
import type { StreamLength } from './event-stream.ts';

export interface RegistryItem {
  readonly code: string;
  readonly held: () => readonly StreamLength[];
  /** How long the item has had no subscribers, in milliseconds. */
  readonly idleFor: () => number;
  /** Drops the item, because another writer has appended to its streams. */
  readonly outdated: () => void;
  /** Resolves once all events decided so far are durable. */
  readonly settled: () => Promise<void>;
  /** Closes the item for eviction. With a reason, its subscribers are told to enter again. */
  readonly close: (reason: 'moved' | null) => void;
}

export class Registry<Item extends RegistryItem> implements Iterable<Item> {
  readonly #load: (code: string) => Promise<Item | null>;
  readonly #counted: (count: number) => void;
  readonly #found = new Map<string, Promise<Item | null>>();
  readonly #running = new Map<string, Item>();
  #stopped = false;

  /** `load` reads an item from the store; null where there is none. `counted` is told how many are in memory. */
  constructor(load: (code: string) => Promise<Item | null>, counted: (count: number) => void = () => undefined) {
    this.#load = load;
    this.#counted = counted;
  }

  [Symbol.iterator](): IterableIterator<Item> {
    return this.#running.values();
  }

  /** The item, if it is in memory. */
  running(code: string): Item | null {
    return this.#running.get(code) ?? null;
  }

  /** The item, if it is in memory or being loaded. */
  async loaded(code: string): Promise<Item | null> {
    return (await this.#found.get(code)) ?? null;
  }

  add(item: Item): Item {
    this.#found.set(item.code, Promise.resolve(item));
    return this.#run(item);
  }

  async find(code: string): Promise<Item | null> {
    const known = this.#found.get(code);
    if (known !== undefined) return known;
    if (this.#stopped) throw new Error('the host is shutting down');
    const loading = this.#load(code);
    this.#found.set(code, loading);
    try {
      const item = await loading;
      if (item === null) this.#found.delete(code);
      else this.#run(item);
      return item;
    } catch (error) {
      this.#found.delete(code);
      throw error;
    }
  }

  drop(item: Item, reason: 'moved' | null): void {
    if (this.#running.get(item.code) === item) {
      this.#running.delete(item.code);
      this.#found.delete(item.code);
      this.#counted(this.#running.size);
    }
    item.close(reason);
  }

  /** Closes the item and waits for its commits, so that another host can take it over. */
  async handOver(item: Item): Promise<void> {
    item.close(null);
    await item.settled();
    this.drop(item, 'moved');
  }

  sweep(idleMinutes: number): void {
    for (const item of this) if (item.idleFor() > idleMinutes * 60_000) this.drop(item, 'moved');
  }

  /** Drops each item that another writer has appended to. Its stored stream is longer than its copy in memory. */
  dropStale(lengths: ReadonlyMap<string, number>): void {
    for (const item of this) {
      if (item.held().some(({ stream, length }) => (lengths.get(stream) ?? 0) > length)) item.outdated();
    }
  }

  /** Closes all items and refuses further loads. */
  stop(): void {
    this.#stopped = true;
    for (const item of this) item.close(null);
  }

  /** Registers an item. An item that finishes loading after the host stopped is closed instead. */
  #run(item: Item): Item {
    if (this.#stopped) {
      item.close(null);
      return item;
    }
    this.#running.set(item.code, item);
    this.#counted(this.#running.size);
    return item;
  }
}
