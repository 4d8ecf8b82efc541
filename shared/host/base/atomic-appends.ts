/** Atomic groups of appends: the store keeps all or none. A room and its game change together. */
import type { Append, Kept } from './store.ts';

export function tie(appends: readonly Append[]): readonly Append[] {
  return appends.length < 2 ? appends : appends.map((one, i) => ({ ...one, tied: i > 0 }));
}

/** Splits the appends into groups, in order. An append that is tied to no other is a group of its own. */
export function groupsOf(appends: readonly Append[]): readonly (readonly Append[])[] {
  const groups: Append[][] = [];
  for (const one of appends) {
    const group = one.tied === true ? groups.at(-1) : undefined;
    if (group === undefined) groups.push([one]);
    else group.push(one);
  }
  return groups;
}

/** For a store without concurrent writers. */
export function appendInGroups(
  appends: readonly Append[],
  lengthOf: (stream: string) => number,
  append: (one: Append) => Kept,
): readonly Kept[] {
  return groupsOf(appends).flatMap((group) => {
    const isStale = group.length > 1 && group.some(({ stream, after }) => lengthOf(stream) !== after);
    return group.map((one) => (isStale ? 'stale' : append(one)));
  });
}
