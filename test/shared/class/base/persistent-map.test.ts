import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { withEntry, withoutEntry } from '#shared/class/base/collections.ts';

test('every version of a map keeps the entries and the order that a copied map would have', async () => {
  const step = fc.record({ key: fc.nat(90), kind: fc.nat(9), back: fc.constantFrom(0, 0, 0, 0, 0, 1) });
  await fc.assert(
    fc.property(fc.array(step, { minLength: 200, maxLength: 300 }), (steps) => {
      const first = new Map(Array.from({ length: 30 }, (_, key) => [key, -1]));
      const versions = [{ map: first as ReadonlyMap<number, number>, copy: first }];
      for (const [i, { key, kind, back }] of steps.entries()) {
        const from = versions.at(-1 - back) ?? { map: first, copy: first };
        const copy = new Map(from.copy);
        if (kind < 3) copy.delete(key);
        else copy.set(key, i);
        const map = kind < 3 ? withoutEntry(from.map, key) : withEntry(from.map, key, i);
        expect([map.size, map.get(key), map.has(key + 1)]).toEqual([copy.size, copy.get(key), copy.has(key + 1)]);
        versions.push({ map, copy });
      }
      for (const { map, copy } of versions) expect(JSON.stringify([...map])).toBe(JSON.stringify([...copy]));
    }),
    { seed: 46, numRuns: 10 },
  );
});
