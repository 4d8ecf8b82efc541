/** The difference between two JSON values. */

/**
 * A scalar replaces the value, an object patches some of its fields, and `[]` removes a field. `set` replaces the value with an
 * object or a list, and `list` joins its pieces into a new list.
 */
export type Patch =
  | string
  | number
  | boolean
  | null
  | { readonly [field: string]: Patch }
  | readonly []
  | readonly ['set', unknown]
  | readonly ['list', ...Piece[]];

/** Part of a new list: a new item, a run of the old list's items, or one of them with a patch. */
type Piece = readonly [item: unknown] | readonly [from: number, count: number, patch?: Patch];

type Fields = Readonly<Record<string, unknown>>;

/** Items are matched by the first of these fields that they have, and otherwise by position. A bad match only costs bytes. */
const KEYS = ['student', 'session'];

const isList = (value: unknown): value is readonly unknown[] => Array.isArray(value);
const isFields = (value: unknown): value is Fields => typeof value === 'object' && value !== null && !isList(value);
const fieldOf = (fields: Fields, name: string): unknown => (Object.hasOwn(fields, name) ? fields[name] : undefined);

/** Parts that are the same object are skipped, so neither value may have been changed in place. */
export function isSameJson(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (isList(a)) return isList(b) && a.length === b.length && a.every((item, i) => isSameJson(item, b[i]));
  if (!isFields(a) || !isFields(b)) return false;
  for (const name in a) if (a[name] !== b[name] && !isSameJson(a[name], fieldOf(b, name))) return false;
  for (const name in b) if (!Object.hasOwn(a, name) && b[name] !== undefined) return false;
  return true;
}

export function patchBetween(before: unknown, after: unknown): Patch {
  if (after === undefined) return [];
  if (isList(before) && isList(after)) return ['list', ...piecesOf(before, after)];
  if (!isFields(before) || !isFields(after))
    return isFields(after) || isList(after) ? ['set', after] : (after as Patch);
  return Object.fromEntries(
    Object.keys({ ...before, ...after }).flatMap((name) => {
      const was = fieldOf(before, name);
      const is = fieldOf(after, name);
      return isSameJson(was, is) ? [] : [[name, patchBetween(was, is)]];
    }),
  );
}

/** Applies a patch. It doesn't change `before`, and shares its unchanged parts, so that a page redraws only what has changed. */
export function applyJsonPatch(before: unknown, patch: Patch): unknown {
  if (isList(patch)) {
    const [kind, ...rest] = patch;
    if (kind !== 'list') return rest[0];
    return (rest as readonly Piece[]).flatMap((piece) => {
      if (piece.length === 1) return piece;
      const [from, count, change] = piece;
      const run = (before as readonly unknown[]).slice(from, from + count);
      return change === undefined ? run : [applyJsonPatch(run[0], change)];
    });
  }
  if (!isFields(patch)) return patch;
  const fields = before as Fields;
  const changes = Object.entries(patch).map(
    ([name, change]) => [name, applyJsonPatch(fieldOf(fields, name), change)] as const,
  );
  return Object.fromEntries([...new Map([...Object.entries(fields), ...changes])].filter(([, is]) => is !== undefined));
}

function keyOf(item: unknown): unknown {
  return isFields(item) ? item[KEYS.find((name) => name in item) ?? ''] : undefined;
}

function piecesOf(before: readonly unknown[], after: readonly unknown[]): readonly Piece[] {
  const pieces: Piece[] = [];
  let positions: ReadonlyMap<unknown, number> | undefined;
  let run: [from: number, count: number] | null = null;
  let next = 0;
  for (const item of after) {
    const key = item === before[next] ? undefined : keyOf(item);
    const hasMoved = key !== undefined && key !== keyOf(before[next]);
    if (hasMoved) positions ??= new Map(before.map((one, i) => [keyOf(one), i]));
    const from = hasMoved ? (positions?.get(key) ?? before.length) : next;
    const isKept = from < before.length && isSameJson(before[from], item);
    if (isKept && run !== null && from === next) run[1] += 1;
    else {
      run = isKept ? [from, 1] : null;
      pieces.push(run ?? (from < before.length ? [from, 1, patchBetween(before[from], item)] : [item]));
    }
    if (from < before.length) next = from + 1;
  }
  return pieces;
}
