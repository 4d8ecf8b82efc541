import { expect, test } from 'vitest';
import type { Evidence } from '#shared/class/evidence/evidence.ts';
import { conceptsNeedingWork, standingsOfWork } from '#shared/class/evidence/standing.ts';
import { nextAdaptiveConcept } from '#shared/class/evidence/blueprint.ts';
import { CONCEPTS, type Concept } from '#shared/protocols/paxos/questions/concepts.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';

/** Asks a student who errs on 80% of the questions about one concept, and on 5% of the others. */
function quizzed(weak: Concept, count: number, student: string): readonly Evidence[] {
  const dice = new Dice(student);
  const evidence: Evidence[] = [];
  for (let i = 0; i < count; i += 1) {
    const seed = `${student} ${i}`;
    const concept = nextAdaptiveConcept(CONCEPTS, evidence, evidence.at(-1)?.concept, seed);
    const right = dice.below(100) >= (concept === weak ? 80 : 5);
    evidence.push({ concept, right, helped: false, source: { kind: 'question', topic: concept, seed, option: 'a' } });
  }
  return evidence;
}

test('every concept is asked once before any is repeated', () => {
  const concepts = quizzed('chosen', CONCEPTS.length, 'Ada').map(({ concept }) => concept);
  expect(concepts.toSorted()).toEqual(CONCEPTS.toSorted());
});

test('an exit ticket and one homework identify the misunderstood concept for nine students in ten', () => {
  const students = CONCEPTS.flatMap((weak) => Array.from({ length: 20 }, (_, i) => [weak, `${weak} ${i}`] as const));
  const found = students.filter(([weak, student]) => {
    const standings = standingsOfWork(PROTOCOLS, { meeting: 1 }, quizzed(weak, 8 + 18, student));
    return conceptsNeedingWork(standings).join() === weak;
  });
  expect(found.length / students.length).toBeGreaterThanOrEqual(0.9);
});
