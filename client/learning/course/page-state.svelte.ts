import { onDestroy } from 'svelte';
import type { Item } from '#shared/learning/course/course.ts';
import { tabStorage } from '../../platform/browser/storage.ts';

interface PageState<State> {
  /** Everything that the student has changed on the page, as data that JSON can hold. */
  readonly read: () => State;
  readonly restore: (state: State) => void;
  readonly isAtEnd: () => boolean;
}

/** Keeps a page's state through reloads and navigation, unless it is left at its end. Call it during initialisation. */
export function keepPageState<State>(id: Item['id'], { read, restore, isAtEnd }: PageState<State>): void {
  const key = `place:${id}`;
  const kept = tabStorage.recall(key);
  try {
    if (kept !== null) restore({ ...read(), ...(JSON.parse(kept) as State) });
  } catch {
    // If the saved state is corrupt, the page starts from the beginning.
  }
  const start = JSON.stringify(read());
  $effect(() => {
    const saved = JSON.stringify(read());
    // Merely opening a page stores nothing, so a browser with blocked storage gives no warning for it.
    if (saved !== start || tabStorage.recall(key) !== null) tabStorage.remember(key, saved);
  });
  onDestroy(() => {
    if (isAtEnd()) tabStorage.forget(key);
  });
}
