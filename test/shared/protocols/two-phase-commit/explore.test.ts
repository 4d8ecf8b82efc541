import { expect, test } from 'vitest';
import { explore } from '../../../../tools/explorers/two-phase-commit.ts';

test('TwoPhase with three resource managers has TLC’s 288 states, and the referee agrees with it in each', () => {
  const { states, forbidden, failure } = explore(3);
  expect({ states, failure }).toEqual({ states: 288, failure: null });
  expect(forbidden).toBeGreaterThan(states);
});
