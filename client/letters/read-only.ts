/** Read-only mode for a viewer of another player's table. The viewer can read everything but send nothing. */
import { getContext, setContext } from 'svelte';

const BESIDE = Symbol('beside');

export function makeReadOnly(isBeside: () => boolean): void {
  setContext(BESIDE, isBeside);
}

/** The table's read-only state; false if it was never set. */
export function isReadOnly(): () => boolean {
  return getContext<(() => boolean) | undefined>(BESIDE) ?? (() => false);
}
