/** A second source of answers: it reads only what the student is shown. */
import { expect, test } from 'vitest';
import { partOf } from '../../shared/protocols.ts';
import { ALL_CONCEPTS, protocolOfTopic } from '../../shared/questions/concepts.ts';
import { generateQuestion } from '../../shared/questions/question.ts';
import { seedsFrom } from '../support/seeds.ts';

test.each(ALL_CONCEPTS)('%s: the key follows from what the page shows', (concept) => {
  const { solve } = partOf(protocolOfTopic(concept), 'teaching').playing;
  for (const seed of seedsFrom(1, 300)) {
    const { prompt, position, options, key } = generateQuestion(concept, `seed ${seed}`);
    expect(solve({ concept, prompt, position, options }), `${prompt.form}, seed ${seed}`).toBe(key);
  }
});
