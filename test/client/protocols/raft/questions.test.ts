import { expect, test } from 'vitest';
import presenter from '#client/protocols/raft/questions/presenter.ts';
import { generateQuestion } from '#shared/learning/questions/question.ts';
import { lastTermOf, NAMES } from '#shared/protocols/raft/position.ts';
import { positionAfter } from '#shared/protocols/raft/questions/question.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';

test('the explanation of Figure 8 names the general who could overwrite the entry', () => {
  const questions = Array.from({ length: 60 }, (_, seed) => generateQuestion(ALL_PROTOCOLS, 'committing', `${seed}`));
  const rivals = questions
    .filter(({ explanation }) => explanation.reason.code === 'old-term')
    .map((question) => {
      const [, rival] = /(.)’s log ends in a later term/.exec(presenter.explanationWords(question));
      const { generals } = positionAfter(question.position.moves);
      const [entry] = generals[question.prompt.leader].log;
      const { log } = generals[NAMES.indexOf(rival)];
      expect(log).not.toContainEqual(entry);
      expect(lastTermOf(log)).toBeGreaterThan(entry.term);
      return rival;
    });
  expect(new Set(rivals).size).toBeGreaterThan(1);
});

test.each([
  [{ kind: 'log', terms: [] }, 'Nothing'],
  [{ kind: 'log', terms: [2] }, 'Term 2'],
  [{ kind: 'log', terms: [1, 2] }, 'Terms 1, 2'],
  [{ kind: 'steps', steps: [1, 2] }, 'Only steps 1 and 2'],
])('the option %j says what its numbers are, and that there are no others', (option, title) => {
  expect(presenter.optionFace(null, option)).toEqual({ title });
});
