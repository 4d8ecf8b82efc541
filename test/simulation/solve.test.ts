/** A second, independent source of answers: it reads only what the student is shown. */
import { expect, test } from 'vitest';
import { CONCEPTS } from '../../shared/paxos/questions/concepts.ts';
import { generateQuestion } from '../../shared/paxos/questions/generate.ts';
import { solve } from '../../shared/paxos/class/solve.ts';
import { seedsFrom } from '../support/seeds.ts';

test.each(CONCEPTS)('%s: the key follows from what the page shows', (concept) => {
  for (const seed of seedsFrom(1, 60)) {
    const { prompt, position, options, key } = generateQuestion(concept, `seed ${seed}`);
    expect(solve({ concept, prompt, position, options })?.id, `${prompt.form}, seed ${seed}`).toBe(key);
  }
});
