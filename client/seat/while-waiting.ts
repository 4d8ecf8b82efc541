/** Lets a page offer something to do at a desk whose player can only wait. */
import { getContext, setContext, type Snippet } from 'svelte';

const KEY = Symbol('while waiting');

export function offerWhileWaiting(offer: Snippet): void {
  setContext(KEY, offer);
}

export function whileWaiting(): Snippet | undefined {
  return getContext<Snippet | undefined>(KEY);
}
