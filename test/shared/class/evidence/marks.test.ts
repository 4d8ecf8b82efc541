import { describe, expect, test } from 'vitest';
import { answerEvidence, workIn, type Evidence, type WorkEvent } from '#shared/class/evidence/evidence.ts';
import { evolvePortfolio } from '#shared/class/evidence/portfolio.ts';
import { NO_CLASS } from '#shared/class/whole/class.ts';
import { marksOf } from '#shared/class/evidence/work-marks.ts';
import { CONCEPTS, type Concept } from '#shared/protocols/paxos/questions/concepts.ts';
import { generateQuestion } from '#shared/protocols/paxos/questions/generate.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { studentMarksView } from '#shared/wire/marks-view.ts';

const scope = { meeting: 1 };
const many = (concept: Concept, count: number, right: boolean, helped = false): readonly Evidence[] =>
  Array.from({ length: count }, (_, i) => ({
    concept,
    right,
    helped,
    source: { kind: 'question', topic: concept, seed: `${right} ${i}`, option: 'a' },
  }));
const marksFor = (...evidence: (readonly Evidence[])[]) =>
  marksOf(PROTOCOLS, { evidence: evidence.flat(), activities: {} });
const viewAfter = (...events: WorkEvent[]) =>
  studentMarksView(PROTOCOLS, { ...NO_CLASS, portfolio: events.reduce(evolvePortfolio, new Map()) }, scope, 's1');
const stored = (...events: WorkEvent[]) => workIn(events.reduce(evolvePortfolio, new Map()), scope).get('s1');

describe('the understanding mark', () => {
  test('counts only what was asked, and is 0 for a student who did nothing', () => {
    expect(marksFor(many('choosing', 1, true))).toMatchObject({ understanding: 100 });
    expect(marksOf(PROTOCOLS)).toMatchObject({ understanding: 0, participation: 0, byConcept: {} });
  });

  test('a right answer given with help earns nothing, and a wrong one costs a third of a right one', () => {
    expect(marksFor(many('choosing', 3, true), many('choosing', 1, true, true)).understanding).toBe(75);
    expect(marksFor(many('choosing', 3, true), many('choosing', 1, false)).understanding).toBe(67);
    expect(marksFor(many('choosing', 2, false)).understanding).toBe(0);
  });

  test('many right moves on one concept do not outweigh another concept', () => {
    expect(marksFor(many('promising', 30, true), many('choosing', 1, false)).understanding).toBe(33);
  });

  test('guessing at generated questions earns little', () => {
    const evidence = CONCEPTS.flatMap((concept) =>
      Array.from({ length: 12 }, (_, i) => {
        const question = generateQuestion(concept, String(i));
        return answerEvidence(question, concept, String(i), question.options[i % question.options.length]?.id ?? null);
      }),
    );
    expect(marksFor(evidence).understanding).toBeLessThan(25);
  });
});

test('an unanswered question hides its seed and answer key, and only the first answer to it is recorded', () => {
  const question = generateQuestion('choosing', 'secret');
  const observed = (option: string | null): WorkEvent => ({
    type: 'observed',
    scope,
    who: 's1',
    evidence: [answerEvidence(question, 'choosing', 'secret', option)],
  });
  expect(viewAfter(observed(null)).evidence).toEqual([
    {
      concept: 'choosing',
      outcome: 'unanswered',
      graded: true,
      misconception: null,
      source: { kind: 'question', answered: null },
    },
  ]);
  const [wrong = null] = Object.keys(question.explanation.misconceptions);
  const { evidence } = viewAfter(observed(null), observed(wrong), observed(question.key));
  expect(evidence).toMatchObject([{ outcome: 'wrong', source: { answered: { question, option: wrong } } }]);
});

test('participation is the share of offered activities, and taking part is never undone', () => {
  const event = { type: 'participated', scope, who: ['s1', 's2'] } as const;
  const work = stored(
    { ...event, activity: 'ticket', done: true },
    { ...event, activity: 'ticket', done: false },
    { ...event, activity: 'vote 1', done: false },
  );
  expect(marksOf(PROTOCOLS, work)).toMatchObject({ participation: 50, activities: { done: 1, offered: 2 } });
});
