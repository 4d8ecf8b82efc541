/**
 * Keeps controls from moving under a finger. Each item stays in its place for as long as it exists, and a place that
 * falls empty stays so for a moment, so that a tap that was meant for its last item does nothing.
 */
import { untrack } from 'svelte';
import { REST_MS } from './tap-guard.ts';

interface Keyed {
  readonly key: string;
}

export class StableSlots<Item extends Keyed> {
  /** Null is an empty place. */
  readonly items: readonly (Item | null)[];
  #keys: (string | null)[] = [];
  #rests = $state(0);

  /** Create it during component initialisation. Items wait in order for one of the `most` places to be free. */
  constructor(read: () => readonly Item[], most: number) {
    this.items = $derived.by(() => {
      void this.#rests;
      const all = read();
      const waiting = all.map(({ key }) => key).filter((key) => !this.#keys.includes(key));
      const kept = this.#keys.map((key) => key ?? waiting.shift() ?? null);
      this.#keys = [...kept, ...waiting].slice(0, most);
      return this.#keys.map((key) => all.find((item) => item.key === key) ?? null);
    });
    const vacated = $derived(this.items.flatMap((item, i) => (item === null ? (this.#keys[i] ?? []) : [])).join());
    $effect(() => {
      if (vacated === '') return undefined;
      const empty = untrack(() => this.items.map((item) => item === null));
      const timer = setTimeout(() => {
        const { items } = this;
        this.#keys = this.#keys.map((key, i) => (empty[i] && !items[i] ? null : key));
        this.#rests += 1;
      }, REST_MS);
      return () => clearTimeout(timer);
    });
  }
}

/** A value that is read again only when `moment` changes, which should happen only on the player's own tap. */
export function heldUntilChange<Value>(moment: () => string | number, read: () => Value): { readonly value: Value } {
  const key = $derived(moment());
  const value = $derived.by(() => {
    void key;
    return untrack(read);
  });
  return {
    get value() {
      return value;
    },
  };
}
