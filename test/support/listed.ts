import type { RosterEntry } from '#shared/class/people/roster/roster.ts';

/** On a roster of names alone. */
export const listed = (...names: readonly string[]): RosterEntry[] =>
  names.map((name) => ({ name, id: null, email: null, username: null }));
