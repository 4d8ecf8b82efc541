import { expect, test } from 'vitest';
import { targetLines } from '../../../tools/bench/support/targets.ts';

const verdictOf = (path, target) =>
  targetLines({ drops: 0, seats: { P1: { ms: 40 }, A2: { ms: 60 } } }, { [path]: { ...target, about: 'Why.' } })[0];

test('a target is printed with its figure, whether it is met, and its reason', () => {
  expect(verdictOf('drops', { most: 0 })).toBe('drops (at most 0): 0, met\n    Why.');
  expect(verdictOf('seats.P1.ms', { least: 50 })).toContain('(at least 50): 40, MISSED');
});

test('a target for several figures is missed if any of them misses it', () => {
  expect(verdictOf('seats.*.ms', { least: 10, most: 50 })).toContain('(10 to 50): 40, 60, MISSED');
});

test('a figure that the run left out is not called met', () => {
  expect(verdictOf('joinGrowth', { most: 5 })).toContain('not measured');
});
