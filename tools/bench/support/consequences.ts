/** Times the search for the consequence of every wrong option, in questions from each version of Paxos's generator. */
import { NEWEST_GENERATOR } from '#shared/learning/questions/question.ts';
import { CONCEPTS } from '#shared/protocols/paxos/questions/concepts.ts';
import { consequenceOf } from '#shared/protocols/paxos/questions/consequence/consequence.ts';
import { wrongAnswerOf } from '#shared/protocols/paxos/questions/consequence/wrong-answer.ts';
import { generateQuestion } from '#shared/protocols/paxos/questions/generate.ts';
import type { Question } from '#shared/protocols/paxos/questions/question.ts';

interface Search {
  readonly isUnsafe: boolean;
  /** Null if no game was found. */
  readonly rows: number | null;
  readonly ms: number;
}

function searchesIn(question: Question): readonly Search[] {
  return question.options.flatMap(({ id }) => {
    const wrong = wrongAnswerOf(question, id);
    if (wrong === null || wrong.kind === 'needless') return [];
    const start = performance.now();
    const steps = consequenceOf(wrong);
    let step = steps.next();
    while (!step.done) step = steps.next();
    return { isUnsafe: wrong.kind === 'unsafe', rows: step.value?.table.length ?? null, ms: performance.now() - start };
  });
}

export function searchFigures(seeds: number): readonly Readonly<Record<string, number>>[] {
  return Array.from({ length: NEWEST_GENERATOR }, (_, i) => i + 1).map((version) => {
    const searches = CONCEPTS.flatMap((concept) =>
      Array.from({ length: seeds }, (_, seed) => searchesIn(generateQuestion(concept, String(seed), version))).flat(),
    );
    const unsafe = searches.filter(({ isUnsafe }) => isUnsafe);
    const heights = unsafe.flatMap(({ rows }) => rows ?? []);
    return {
      version,
      unsafe: unsafe.length,
      found: Number((heights.length / unsafe.length).toFixed(3)),
      inFourRows: Number((heights.filter((rows) => rows <= 4).length / heights.length).toFixed(3)),
      slowestMs: Math.round(Math.max(...searches.map(({ ms }) => ms))),
    };
  });
}
