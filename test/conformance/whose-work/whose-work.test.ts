/**
 * The server against an independent model of whose work counts (model.ts), over random terms. A failure prints what is wrong,
 * and the fewest steps that lead to it.
 */
import { describe, expect, test } from 'vitest';
import { seedsFrom } from '../../support/seeds.ts';
import { firstFailure, shrunk } from './play.ts';
import { randomTerm } from './random-term.ts';

describe('after every step of a random term, the gradebook agrees with the model and the six statements hold', () => {
  test.each(seedsFrom(1, 200))('seed %i', async (seed) => {
    const failure = await firstFailure(randomTerm(seed));
    expect(failure && (await shrunk(failure))).toBeNull();
  });
});
