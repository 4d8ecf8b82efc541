import { describe, expect, test } from 'vitest';
import { growthOf, type Sample } from '../../../tools/bench/support/growth.ts';

/** Games of all ages take turns on a machine that is up to five times slower in one round than in another. */
function samples(costAt: (age: number) => number): readonly Sample[] {
  const found: Sample[] = [];
  for (let round = 0; round < 18; round += 1) {
    const mood = 1 + ((round * 7) % 5);
    for (let age = round; age >= 0; age -= 2) if (age < 10) found.push({ round, age, cost: mood * costAt(age) });
  }
  return found;
}

describe('growth over a long game', () => {
  test('is 0 for a constant cost, despite noise from the machine', () => {
    expect(growthOf(samples(() => 50))).toBeCloseTo(0);
  });

  test('is 0.5 for a cost that grows by half from the first sample to the last', () => {
    expect(growthOf(samples((age) => 50 * 1.5 ** (age / 9)))).toBeCloseTo(0.5);
  });
});
