import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isSameJson, patchBetween, applyJsonPatch } from '#shared/wire/json-patch.ts';
import { shareOf } from '../../support/seeds.ts';

const sent = <Value>(value: Value): Value => JSON.parse(JSON.stringify(value)) as Value;

/** Few names and values, so that two of them have much in common, and keys repeat. */
const { json } = fc.letrec((tie) => ({
  json: fc.oneof(
    { maxDepth: 4 },
    fc.constantFrom(null, true, 0, 1, '', 'set', 'list'),
    fc.array(tie('json'), { maxLength: 5 }),
    fc.dictionary(
      fc.constantFrom('student', 'session', 'a', '__proto__', 'constructor'),
      fc.oneof(tie('json'), fc.constant(undefined)),
      { noNullPrototype: true },
    ),
  ),
}));

test('a patch turns any value into any other, and leaves the old one as it was', async () => {
  const property = fc.property(json, json, (before, after) => {
    const own = sent(before);
    const result = applyJsonPatch(own, sent(patchBetween(before, after)));
    expect(isSameJson(sent(result), sent(after))).toBe(true);
    expect(JSON.stringify(result)).toHaveLength(JSON.stringify(after).length);
    expect(JSON.stringify(own)).toBe(JSON.stringify(before));
  });
  await fc.assert(property, { seed: 1, numRuns: shareOf(10_000) });
});

test.each([
  [{ a: 1, b: undefined }, { a: 1 }, true],
  [{ a: [1, { b: 2 }], c: 3 }, { c: 3, a: [1, { b: 2 }] }, true],
  [{ a: null }, {}, false],
  [{ a: undefined }, { a: 1 }, false],
  [[], {}, false],
  [[1], [1, 1], false],
])('%j and %j are the same JSON: %s', (a, b, isSame) => {
  expect([isSameJson(a, b), isSameJson(b, a)]).toEqual([isSame, isSame]);
});

test('a patch to a long list holds only what was added, removed, moved or changed, and unchanged items are reused', () => {
  const before = Array.from({ length: 400 }, (_, i) => ({ student: `s${i}`, is: 'away' }));
  const after = [
    before[399],
    ...before.slice(0, 10),
    { student: 'new', is: 'here' },
    ...before.slice(11, 200),
    { student: 's200', is: 'here' },
    ...before.slice(201, 399),
  ];
  const patch = patchBetween(before, sent(after));
  expect(patch).toEqual([
    'list',
    [399, 1],
    [0, 10],
    [{ student: 'new', is: 'here' }],
    [11, 189],
    [200, 1, { is: 'here' }],
    [201, 198],
  ]);
  expect((applyJsonPatch(before, patch) as unknown[])[1]).toBe(before[0]);
});
