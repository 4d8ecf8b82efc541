import { expect, test } from 'vitest';
import { variedSeeds } from '#client/learning/practice/varied-seeds.ts';
import { generateQuestion } from '#shared/learning/questions/question.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';

const protocol = ALL_PROTOCOLS.find(({ outline }) => outline.id === 'paxos');

function setOn(concept, start) {
  let drawn = start;
  const seeds = variedSeeds(protocol, Array(4).fill(concept), () => (drawn += 1) / 1000);
  return seeds.map(({ seed }) => generateQuestion([protocol], concept, seed));
}

test.each([0, 100, 200, 300, 400])('four questions on one concept vary in wording and in answer (from %i)', (start) => {
  expect(new Set(setOn('progress', start).map(({ prompt }) => prompt.form)).size).toBeGreaterThan(1);
  expect(new Set(setOn('accepting', start).map(({ explanation }) => explanation.reason.code)).size).toBeGreaterThan(1);
});
