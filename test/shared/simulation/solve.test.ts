/** A second source of answers: it reads only what the student is shown. */
import { expect, test } from 'vitest';
import { protocolOfTopic, allConcepts } from '#shared/learning/questions/concepts.ts';
import { generateQuestion } from '#shared/learning/questions/question.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { seedsFrom } from '../../support/seeds.ts';

test.each(allConcepts(PROTOCOLS))(
  '%s: a simulated student can work out the right answer from what the page shows',
  (concept) => {
    const { solve } = protocolOfTopic(PROTOCOLS, concept).questions;
    for (const seed of seedsFrom(1, 300)) {
      const { prompt, position, options, key } = generateQuestion(PROTOCOLS, concept, `seed ${seed}`);
      expect(solve({ concept, prompt, position, options }), `${prompt.form}, seed ${seed}`).toBe(key);
    }
  },
);
