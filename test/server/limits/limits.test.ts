/** The variable LIMITS. */
import { expect, test } from 'vitest';
import { LIMITS, limitsFrom } from '#server/limits/limits.ts';

test('a known key replaces that limit and no other', () => {
  expect(limitsFrom('{"members":7}')).toEqual({ ...LIMITS, members: 7 });
});

test.each(['attemptsPerName', 'passphrasesInAll', 'passphrasesOfItsOwn', 'sheetsPerStudent'])(
  'the retired key %s is refused, with a message that names it',
  (key) => {
    expect(() => limitsFrom(JSON.stringify({ [key]: 5 }))).toThrow(`LIMITS has an unknown key "${key}".`);
  },
);
