/** What a board calls a place in the log: a step of the march, or an index, as in the paper. */
import { hasContext, setContext } from 'svelte';

const KEY = Symbol('counts in indexes');

/** Makes every board inside the calling component say "index" instead of "step". */
export const countInIndexes = (): void => void setContext(KEY, true);

export const logUnit = (): 'index' | 'step' => (hasContext(KEY) ? 'index' : 'step');
