/**
 * Writes a value that contains maps and sets as lines of JSON, and reads it back. Each large map has a line of its own,
 * which is parsed only when the map is first used. Most of a term's past is never used before the class is closed again.
 */
import { isMap, lazyMap } from '../../class/base/collections.ts';

/** A map with fewer characters than this stays within its parent's line. */
const LEAST_LINE = 1024;
/** An object with this many keys is used like a map, as a meeting's marks are, so it also gets a line. */
const LEAST_KEYS = 64;

/** Only maps, sets and their ancestors are wrapped, so reading can skip all other data. */
type Wrapped =
  | { readonly $: 'map'; readonly entries: readonly (readonly [unknown, unknown])[] }
  | { readonly $: 'line'; readonly line: number; readonly size: number }
  | { readonly $: 'set'; readonly values: readonly unknown[] }
  /** `lines`: the line of each child that has its own. */
  | { readonly $: 'parent'; readonly of: object; readonly lines?: Readonly<Record<string, number>> };

/** Caches each map's serialized line. Maps are immutable, so the line never goes stale. */
const LINES = new WeakMap<object, string>();

export function packToLines(value: object): readonly string[] {
  const lines: string[] = [];
  const wrap = (one: unknown): unknown => {
    if (typeof one !== 'object' || one === null) return one;
    if (one instanceof Set) return { $: 'set', values: [...one] } satisfies Wrapped;
    if (isMap(one)) return wrapMap(one);
    let own: Record<string, number> | undefined;
    const of = withChildren(one, (child, key) => {
      const wrapped = wrap(child);
      if (wrapped !== child || !isLargeRecord(child)) return wrapped;
      own = { ...own, [key]: lines.push(JSON.stringify(child)) };
      return null;
    });
    return of === one ? one : ({ $: 'parent', of, ...(own && { lines: own }) } satisfies Wrapped);
  };
  const wrapMap = (map: ReadonlyMap<unknown, unknown>): Wrapped => {
    let line = LINES.get(map);
    if (line === undefined) {
      const before = lines.length;
      const entries = [...map].map(([key, one]) => [key, wrap(one)] as const);
      // A map gets a line only if that refers to no other line, so that the cached line can be reused.
      line = lines.length === before ? JSON.stringify(entries) : '';
      if (line.length < LEAST_LINE) return { $: 'map', entries };
      LINES.set(map, line);
    }
    return { $: 'line', line: lines.push(line), size: map.size };
  };
  const first = JSON.stringify(wrap(value));
  return [first, ...lines];
}

export function unpackFromLines(lines: readonly string[]): unknown {
  return unwrap(JSON.parse(lines[0] ?? ''), lines);
}

function unwrap(value: unknown, lines: readonly string[]): unknown {
  if (typeof value !== 'object' || value === null || !('$' in value)) return value;
  const wrapped = value as Wrapped;
  if (wrapped.$ === 'set') return new Set(wrapped.values);
  if (wrapped.$ === 'parent') {
    const parent = withChildren(wrapped.of, (child) => unwrap(child, lines));
    for (const [key, line] of Object.entries(wrapped.lines ?? {})) {
      let child: unknown;
      const get = (): unknown => (child ??= JSON.parse(lines[line] ?? ''));
      Object.defineProperty(parent, key, { get, enumerable: true });
    }
    return parent;
  }
  if (wrapped.$ === 'map') return mapOf(wrapped.entries, lines);
  const line = lines[wrapped.line] ?? '';
  const map = lazyMap(wrapped.size, () => mapOf(JSON.parse(line) as [unknown, unknown][], []));
  LINES.set(map, line);
  return map;
}

function mapOf(entries: readonly (readonly [unknown, unknown])[], lines: readonly string[]): Map<unknown, unknown> {
  const map = new Map<unknown, unknown>();
  for (const [key, value] of entries) map.set(key, unwrap(value, lines));
  return map;
}

function isLargeRecord(value: unknown): boolean {
  return (
    typeof value === 'object' && value !== null && !Array.isArray(value) && Object.keys(value).length >= LEAST_KEYS
  );
}

/** Returns the same array or object if no child has changed. */
function withChildren(parent: object, change: (child: unknown, key: string) => unknown): object {
  let copy: object | null = null;
  for (const [key, child] of Object.entries(parent)) {
    const changed = change(child, key);
    if (changed === child) continue;
    copy ??= Array.isArray(parent) ? [...(parent as unknown[])] : { ...parent };
    Reflect.set(copy, key, changed);
  }
  return copy ?? parent;
}
