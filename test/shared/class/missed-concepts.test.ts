import { expect, test } from 'vitest';
import { diagnosisOf } from '../../../shared/class/marks/missed-concepts.ts';
import { PROTOCOLS } from '../../../shared/protocols/registry.ts';

const answer = (concept: string | null, right: boolean, rest = {}) => ({
  concept,
  right,
  helped: false,
  source: { kind: 'question', topic: concept, seed: 's', option: 'a' },
  ...rest,
});
const diagnose = (everyone: Record<string, object[]>) =>
  diagnosisOf(
    PROTOCOLS,
    Object.entries(everyone).map(([who, evidence]) => [who, { evidence, activities: {} }]),
  );

test('the diagnosis ranks concepts by how many students missed them, not by how many mistakes were made', () => {
  const often = Array.from({ length: 5 }, () => answer('promising', false, { misconception: 'rare' }));
  const common = answer('choosing', false, { misconception: 'common' });
  expect(
    diagnose({
      ann: [...often, ...often.map((one) => ({ ...one, concept: 'choosing' }))],
      bo: [common, answer('promising', true)],
      cy: [common, answer('accepting', true)],
    }),
  ).toEqual([
    { concept: 'choosing', students: 3, missedBy: ['ann', 'bo', 'cy'], misconception: 'common' },
    { concept: 'promising', students: 2, missedBy: ['ann'], misconception: 'rare' },
  ]);
});

test('needing help is a miss, but an unanswered question or one without a concept is not', () => {
  const unanswered = answer('choosing', false, { source: { kind: 'question', seed: 's', option: null } });
  expect(diagnose({ ann: [answer('knowing', false, { helped: true }), unanswered, answer(null, false)] })).toEqual([
    { concept: 'knowing', students: 1, missedBy: ['ann'], misconception: null },
  ]);
});

test('the diagnosis names at most three concepts', () => {
  const concepts = ['promising', 'accepting', 'choosing', 'knowing'];
  expect(diagnose({ ann: concepts.map((concept) => answer(concept, false)) })).toHaveLength(3);
});
