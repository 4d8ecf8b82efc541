/**
 * The server against an independent model of whose work counts (model.ts), over random terms. A failure prints what is wrong,
 * and the story of the fewest steps that lead to it.
 */
import { expect, test } from 'vitest';
import { seedsFrom } from '../../support/seeds.ts';
import { play, randomSteps, shrunk, type Outcome } from './random-term.ts';

const SEEDS = seedsFrom(1, 120);

const KINDS = [
  ['battles', 'ticket', 'one-attempt', 'lesson', 'mastery'].map((work) => `dead phone in ${work}`),
  ['anybody', 'roster', 'nobody', 'no-pin'].map((rule) => `typed under ${rule}`),
  ['name and PIN', 'wrong-pin', 'too-many-pins', 'new PIN', 'sign out', 'no-pin', 'names-closed', 'not-on-roster'],
  ['namesake', 'typing error', 'link', 'replaced link', 'mine', 'not mine'],
  ['roster', 'course', 'launch', 'grades sent', 'grades held'],
  ['merge', 'chosen try', 'undone merge', 'merge-all', 'keep apart', 'keep-all-apart'],
  ['override', 'note', 'uploaded marks', 'work in an extension', 'too late', 'sealed', 'restart'],
].flat();

const outcomes = new Map<number, Promise<Outcome>>();
const outcomeOf = (seed: number) => outcomes.getOrInsertComputed(seed, () => play(randomSteps(seed)));

test.each(SEEDS)(
  'after every step of a random term, the gradebook, the list and every browser agree with the model (seed %i)',
  async (seed) => {
    const outcome = await outcomeOf(seed);
    const { fault, story } = outcome.fault ? await shrunk(outcome) : outcome;
    expect(fault, story.join('\n')).toBeUndefined();
  },
);

test('the random terms contain every kind of step', async () => {
  const all = await Array.fromAsync(SEEDS, outcomeOf);
  expect(KINDS.filter((kind) => !all.some(({ covered }) => covered.has(kind)))).toEqual([]);
});
