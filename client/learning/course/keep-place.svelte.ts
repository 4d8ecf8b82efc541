import { onDestroy } from 'svelte';
import type { Item } from '../../../shared/learning/course/course.ts';
import { tabMemory } from '../../platform/browser/storage.ts';

interface Place<State> {
  /** Everything that the student has changed on the page, as data that JSON can hold. */
  readonly read: () => State;
  readonly restore: (state: State) => void;
  readonly isAtEnd: () => boolean;
}

/**
 * Keeps a page's place through a reload or a visit to another page. A page that is left at its end starts afresh next
 * time. Call it while the component is being created.
 */
export function keepPlace<State>(id: Item['id'], { read, restore, isAtEnd }: Place<State>): void {
  const key = `place:${id}`;
  const kept = tabMemory.recall(key);
  try {
    if (kept !== null) restore({ ...read(), ...(JSON.parse(kept) as State) });
  } catch {
    // A damaged place leaves the page at its start.
  }
  const start = JSON.stringify(read());
  $effect(() => {
    const place = JSON.stringify(read());
    // Merely opening a page stores nothing, so a browser with blocked storage gives no warning for it.
    if (place !== start || tabMemory.recall(key) !== null) tabMemory.remember(key, place);
  });
  onDestroy(() => {
    if (isAtEnd()) tabMemory.forget(key);
  });
}
