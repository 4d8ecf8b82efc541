import type { Pair } from '../letters.ts';
import { json } from '#shared/learning/lab/phrases.ts';

export const pair = (one: Pair | null): string => (one === null ? 'none' : `(${one.n}, ${json(one.value)})`);
