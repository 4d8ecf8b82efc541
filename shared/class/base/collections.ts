/**
 * Helpers for a class's immutable state. Its maps have an entry per student or per game, so copying one for every event would
 * make the fold quadratic. The versions of a large map therefore share a base, and copy only their recent changes.
 */

/** Smaller maps are simply copied. */
const LEAST_SHARED = 32;
const DELETED = Symbol('deleted');

type Changes<Key, Value> = ReadonlyMap<Key, Value | typeof DELETED>;

const NO_CHANGES: Changes<never, never> = new Map<never, never>();

/** As with `Map.set`, a known key keeps its position. */
export function withEntry<Key, Value>(map: ReadonlyMap<Key, Value> | undefined, key: Key, value: Value) {
  return map === undefined || map.size < LEAST_SHARED
    ? (new Map(map).set(key, value) as ReadonlyMap<Key, Value>)
    : SharedMap.of(map).with(key, value);
}

export function withoutEntry<Key, Value>(map: ReadonlyMap<Key, Value>, key: Key): ReadonlyMap<Key, Value> {
  if (!map.has(key)) return map;
  return map.size < LEAST_SHARED
    ? new Map([...map].filter(([one]) => one !== key))
    : SharedMap.of(map).with(key, DELETED);
}

export function without<Value>(map: ReadonlyMap<string, Value>, keys: readonly string[]): ReadonlyMap<string, Value> {
  return keys.reduce<ReadonlyMap<string, Value>>(withoutEntry, map);
}

export function mapped<Key, Value>(map: ReadonlyMap<Key, Value>, change: (value: Value, key: Key) => Value) {
  return new Map([...map].map(([key, value]) => [key, change(value, key)]));
}

/** Replaces the item with the same id, or else appends the new item. */
export function withItem<Item extends { readonly id: string }>(items: readonly Item[], item: Item): readonly Item[] {
  return [...new Map([...items, item].map((one) => [one.id, one])).values()];
}

/** A map of `size` entries that are loaded when the first of them is needed. */
export function lazyMap<Key, Value>(size: number, load: () => ReadonlyMap<Key, Value>): ReadonlyMap<Key, Value> {
  return new SharedMap(load, NO_CHANGES, size);
}

export function isMap(value: unknown): value is ReadonlyMap<unknown, unknown> {
  return value instanceof Map || value instanceof SharedMap;
}

type Source<Key, Value> = ReadonlyMap<Key, Value> | (() => ReadonlyMap<Key, Value>);

class SharedMap<Key, Value> implements ReadonlyMap<Key, Value> {
  readonly size: number;
  #source: Source<Key, Value>;
  #changes: Changes<Key, Value>;

  constructor(source: Source<Key, Value>, changes: Changes<Key, Value>, size: number) {
    this.#source = source;
    this.#changes = changes;
    this.size = size;
  }

  static of<Key, Value>(map: ReadonlyMap<Key, Value>): SharedMap<Key, Value> {
    return map instanceof SharedMap ? (map as SharedMap<Key, Value>) : new SharedMap(map, NO_CHANGES, map.size);
  }

  with(key: Key, value: Value | typeof DELETED): ReadonlyMap<Key, Value> {
    // Merging at √size changes balances the costs of copying and merging. Re-adding a deleted key also merges, so that
    // the key goes last.
    if (this.#changes.size ** 2 > this.size || this.#changes.get(key) === DELETED) this.#merged();
    const size = this.size - Number(this.has(key)) + Number(value !== DELETED);
    return new SharedMap(this.#base, new Map(this.#changes).set(key, value), size);
  }

  get(key: Key): Value | undefined {
    const value = this.#changes.has(key) ? this.#changes.get(key) : this.#base.get(key);
    return value === DELETED ? undefined : value;
  }

  has(key: Key): boolean {
    return this.#changes.has(key) ? this.#changes.get(key) !== DELETED : this.#base.has(key);
  }

  keys(): MapIterator<Key> {
    return this.#merged().keys();
  }

  values(): MapIterator<Value> {
    return this.#merged().values();
  }

  entries(): MapIterator<[Key, Value]> {
    return this.#merged().entries();
  }

  [Symbol.iterator](): MapIterator<[Key, Value]> {
    return this.entries();
  }

  forEach(visit: (value: Value, key: Key, map: ReadonlyMap<Key, Value>) => void): void {
    for (const [key, value] of this) visit(value, key, this);
  }

  get #base(): ReadonlyMap<Key, Value> {
    if (typeof this.#source === 'function') this.#source = this.#source();
    return this.#source;
  }

  /** Merges this version's changes into a new base map. Its contents stay the same. */
  #merged(): ReadonlyMap<Key, Value> {
    if (this.#changes.size === 0) return this.#base;
    const merged = new Map(this.#base);
    for (const [key, value] of this.#changes) {
      if (value === DELETED) merged.delete(key);
      else merged.set(key, value);
    }
    this.#changes = NO_CHANGES;
    this.#source = merged;
    return merged;
  }
}

export function memo<Result>(): (inputs: readonly [object, ...unknown[]], compute: () => Result) => Result {
  const known = new WeakMap<object, { readonly inputs: readonly unknown[]; readonly result: Result }>();
  return (inputs, compute) => {
    const last = known.get(inputs[0]);
    if (last?.inputs.every((input, i) => input === inputs[i]) === true) return last.result;
    const result = compute();
    known.set(inputs[0], { inputs, result });
    return result;
  };
}

/** Groups items by key. An item with several keys appears in several groups. */
export function grouped<Item, Key>(
  items: readonly Item[],
  keysIn: (item: Item) => readonly Key[],
): ReadonlyMap<Key, readonly Item[]> {
  const groups = new Map<Key, Item[]>();
  for (const item of items) {
    const keys = keysIn(item);
    for (const key of keys.length > 1 ? new Set(keys) : keys) {
      const group = groups.get(key);
      if (group === undefined) groups.set(key, [item]);
      else group.push(item);
    }
  }
  return groups;
}
