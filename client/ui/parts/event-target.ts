/** Context key for the function that jumps to an event. Without that context, an event reference is plain text. */
import { getContext, setContext } from 'svelte';

const KEY = Symbol('go to an event');

export type GoTo = (seq: number) => void;

export function offerGoTo(goTo: GoTo): void {
  setContext(KEY, goTo);
}

export function goToOffered(): GoTo | null {
  return getContext<GoTo | undefined>(KEY) ?? null;
}
