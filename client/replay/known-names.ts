/**
 * The names of those who played the games that ended in this tab, for the replays opened from there. Records have no
 * names, and these are never stored.
 */
import { nameFor } from '../library/session-summary.ts';
import type { Names } from '../parts/cast.ts';

const known = new Map<string, Names>();

export const rememberNames = (session: string, names: Names): void => void known.set(nameFor(session), names);

/** `id` is a session's id, or its id in the library, which may end in a seat. */
export const namesIn = (id: string | null): Names => known.get(id?.split('.')[0] ?? '') ?? new Map();
