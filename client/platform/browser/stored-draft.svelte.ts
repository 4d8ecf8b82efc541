import { createSubscriber } from 'svelte/reactivity';
import { forget, onStorageChange, recall, remember } from './storage.ts';

/** Counts this tab's writes to make them reactive, because a tab gets no `storage` event for its own. */
let writes = $state(0);

/** Unsaved work. It outlasts its form and the page, and the browser's tabs share it. */
export class StoredDraft<Value> {
  readonly #key: string;
  readonly #isValid: (value: unknown) => boolean;
  readonly #subscribe: () => void;

  constructor(key: string, isValid: (value: unknown) => boolean) {
    this.#key = key;
    this.#isValid = isValid;
    this.#subscribe = createSubscriber((update) => onStorageChange(key, update));
  }

  get value(): Value | null {
    this.#subscribe();
    void writes;
    try {
      const value: unknown = JSON.parse(recall(this.#key) ?? '');
      return this.#isValid(value) ? (value as Value) : null;
    } catch {
      return null;
    }
  }

  set value(value: Value | null) {
    if (value === null) forget(this.#key);
    else remember(this.#key, JSON.stringify(value));
    writes += 1;
  }
}
