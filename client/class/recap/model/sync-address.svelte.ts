/** Keeps the reader's choices in the address, so that a reload, a link or Back returns to them. It adds no history entry. */
import { untrack } from 'svelte';
import { queryParam } from '#client/platform/browser/navigation.ts';
import { fieldsOf } from './choices.ts';
import type { RecapState } from './recap-state.svelte.ts';

/** Safari refuses more than 100 changes of the address in 30 seconds, which a held key or a dragged slider would make. */
const PACE = { changes: 6, ms: 2000 };

/** The fields that say which page of the dashboard is open. */
const PAGE_FIELDS = ['tab', 'meeting', 'details', 'debrief'];

const pageInAddress = (): string => [location.pathname, ...PAGE_FIELDS.map(queryParam)].join(' ');

/** Call it during component initialisation. Returns a function that writes any change that is still waiting. */
export function syncAddress(shown: RecapState): () => void {
  const page = pageInAddress();
  const sitting = String(shown.recap.sitting.number);
  const sittings = [queryParam('sitting'), sitting];
  /** The recap stays on screen for a moment after the address has moved on. */
  const isHere = (): boolean => pageInAddress() === page && sittings.includes(queryParam('sitting'));
  let changedAt: readonly number[] = [];

  function write(): void {
    if (!isHere()) return;
    // eslint-disable-next-line svelte/prefer-svelte-reactivity -- Nothing watches it.
    const url = new URL(location.href);
    // The meeting's latest sitting may be another by the time that the address is opened again.
    for (const [name, value] of Object.entries({ sitting, ...fieldsOf(shown.choices) })) {
      if (value === null) url.searchParams.delete(name);
      else url.searchParams.set(name, value);
    }
    if (url.href === location.href) return;
    history.replaceState(history.state, '', url);
    changedAt = [performance.now(), ...changedAt].slice(0, PACE.changes);
  }

  // Only the router's navigation runs this again, and the writes above don't.
  $effect.pre(() => {
    if (isHere()) untrack(() => shown.restore(queryParam));
  });

  $effect(() => {
    void shown.choices;
    const wait = (changedAt[PACE.changes - 1] ?? -Infinity) + PACE.ms - performance.now();
    if (wait <= 0) return untrack(write);
    const timer = setTimeout(write, wait);
    return () => clearTimeout(timer);
  });

  return write;
}
