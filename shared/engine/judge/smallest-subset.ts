/**
 * Finds the smallest subset of a list that passes a costly test, and the earliest if several do. While the budget allows,
 * it tries all subsets in order of size.
 *
 * After that, it assumes that any superset of a passing subset passes. It grows a failing subset while it still fails,
 * and calls the items left out a core. Every passing subset contains an item of each core, so only the smallest subsets
 * that intersect all known cores are tried.
 */

/** Indices into the list, ascending. */
type Part = readonly number[];

/** Assumes that the whole list passes. After `tries` tests it settles for a small passing subset, which may not be the smallest. */
export function smallestSubset<T>(
  items: readonly T[],
  passes: (part: readonly T[]) => boolean,
  tries: number,
): readonly T[] {
  let left = tries;
  const test = (part: Part): boolean => {
    left -= 1;
    return passes(part.map((i) => items[i] as T));
  };
  const found = tryAll(items.length, test, () => left) ?? tryCores(items.length, test, () => left);
  const part = found ?? thin(indices(items.length), test, () => left + tries);
  return part.map((i) => items[i] as T);
}

type Test = (part: Part) => boolean;

const indices = (count: number): Part => Array.from({ length: count }, (_, i) => i);

/** Tries every subset, smaller ones first, as long as all subsets of one size cost at most half of the remaining tries. */
function tryAll(count: number, test: Test, left: () => number): Part | null {
  for (let size = 1; size <= count && choices(count, size) <= left() / 2; size += 1) {
    for (const part of parts(count, size)) if (test(part)) return part;
  }
  return null;
}

function choices(count: number, size: number): number {
  let product = 1;
  for (let i = 0; i < size; i += 1) product *= (count - i) / (i + 1);
  return product;
}

function* parts(count: number, size: number, from = 0): Generator<Part> {
  if (size === 0) {
    yield [];
    return;
  }
  for (let i = from; i <= count - size; i += 1) {
    for (const rest of parts(count, size - 1, i + 1)) yield [i, ...rest];
  }
}

function tryCores(count: number, test: Test, left: () => number): Part | null {
  const cores: Part[] = [];
  while (left() > 0) {
    const part = smallestMeeting(cores);
    if (part === null) return null;
    if (test(part)) return part;
    cores.push(coreOutside(part, count, test));
  }
  return null;
}

/** Grows a failing subset while it still fails, and returns the items left out. Bisects, so a small core costs few tests. */
function coreOutside(part: Part, count: number, test: Test): Part {
  const grown = new Set(part);
  const core: number[] = [];
  const blocks: Part[] = [indices(count).filter((i) => !grown.has(i))];
  for (let block = blocks.pop(); block; block = blocks.pop()) {
    if (block.length === 0) continue;
    const larger = [...grown, ...block].sort((a, b) => a - b);
    const [only] = block;
    if (!test(larger)) for (const i of block) grown.add(i);
    else if (block.length === 1 && only !== undefined) core.push(only);
    else blocks.push(block.slice(0, block.length >> 1), block.slice(block.length >> 1));
  }
  return core.sort((a, b) => a - b);
}

const MAX_STEPS = 200_000;

/** The smallest subset with an item of every core, and the earliest of these. Null if the search takes too long. */
function smallestMeeting(cores: readonly Part[]): Part | null {
  let steps = 0;
  for (let size = 0; size <= cores.length; size += 1) {
    const found: Part[] = [];
    // `open`: the cores that this subset doesn't intersect yet.
    const extend = (part: Part, open: readonly Part[]): void => {
      steps += 1;
      if (steps > MAX_STEPS) return;
      const [missed] = open;
      if (!missed) {
        found.push([...part].sort((a, b) => a - b));
      } else if (part.length < size) {
        for (const i of missed)
          extend(
            [...part, i],
            open.filter((core) => !core.includes(i)),
          );
      }
    };
    extend([], cores);
    if (steps > MAX_STEPS) return null;
    if (found.length > 0) return found.reduce((best, part) => (isEarlier(part, best) ? part : best));
  }
  return null;
}

function isEarlier(a: Part, b: Part): boolean {
  const i = a.findIndex((index, nth) => index !== b[nth]);
  return i !== -1 && (a[i] ?? 0) < (b[i] ?? 0);
}

/** Removes unnecessary items from a passing subset, the latest first, in ever smaller blocks. */
function thin(whole: Part, test: Test, left: () => number): Part {
  let part = whole;
  for (let block = whole.length >> 1; block >= 1; block >>= 1) {
    for (let end = part.length; end > 0 && left() > 0; end -= block) {
      const rest = [...part.slice(0, Math.max(0, end - block)), ...part.slice(end)];
      if (rest.length > 0 && test(rest)) part = rest;
    }
  }
  return part;
}
