/** The lookups of a register. A change updates them instead of building them again, because a whole class may arrive at once. */
import { withEntry, withoutEntry } from '../../base/collections.ts';
import type { RecordId } from '../../base/people.ts';

/** The fields of a stored record that are looked up. */
interface Indexed {
  readonly id: RecordId;
  readonly pseudonyms: readonly string[];
  readonly browsers?: readonly { readonly token: string; readonly workTokens?: readonly string[] }[] | undefined;
  readonly link?: string | undefined;
  readonly into?: RecordId | undefined;
  readonly entry?: object | undefined;
  readonly line?: number | undefined;
}

type Owners = ReadonlyMap<string, RecordId>;

export interface RegisterIndex {
  readonly byPseudonym: Owners;
  readonly byToken: Owners;
  readonly byLink: Owners;
  /** The records that were merged directly into each one. */
  readonly merged: ReadonlyMap<RecordId, readonly RecordId[]>;
  /** Stays the same object until the roster changes, so that what is derived from the roster can be cached by it. */
  readonly roster: object;
}

export function indexOfAll(parts: Iterable<Indexed>): RegisterIndex {
  const empty = { byPseudonym: new Map(), byToken: new Map(), byLink: new Map(), merged: new Map(), roster: {} };
  return [...parts].reduce<RegisterIndex>((index, part) => reindexed(index, part.id, undefined, part), empty);
}

/** The index after one stored record was added, changed or removed. */
export function reindexed(index: RegisterIndex, id: RecordId, before?: Indexed, after?: Indexed): RegisterIndex {
  function updated(owners: Owners, keysOf: (part: Indexed) => readonly string[]): Owners {
    const keys = after ? keysOf(after) : [];
    // A key that has moved may belong to its new record already.
    const lost = (before ? keysOf(before) : []).filter((key) => !keys.includes(key) && owners.get(key) === id);
    const gained = keys.filter((key) => owners.get(key) !== id);
    return gained.reduce((now, key) => withEntry(now, key, id), lost.reduce(withoutEntry, owners));
  }
  const isSameLine = before?.entry === after?.entry && before?.line === after?.line;
  return {
    byPseudonym: updated(index.byPseudonym, ({ pseudonyms }) => pseudonyms),
    byToken: updated(index.byToken, ({ browsers = [] }) =>
      browsers.flatMap(({ token, workTokens = [] }) => [token, ...workTokens]),
    ),
    byLink: updated(index.byLink, ({ link }) => (link === undefined ? [] : [link])),
    merged: remerged(index.merged, id, before?.into, after?.into),
    roster: isSameLine ? index.roster : {},
  };
}

function remerged(merged: RegisterIndex['merged'], id: RecordId, from?: RecordId, to?: RecordId) {
  if (from === to) return merged;
  const others = merged.get(from ?? '')?.filter((one) => one !== id) ?? [];
  const left = from === undefined ? merged : withEntry(merged, from, others);
  return to === undefined ? left : withEntry(left, to, [...(left.get(to) ?? []), id]);
}
