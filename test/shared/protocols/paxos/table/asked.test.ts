import { expect, test } from 'vitest';
import { CONCEPTS } from '#shared/protocols/paxos/questions/concepts.ts';
import { generateQuestion } from '#shared/protocols/paxos/questions/generate.ts';
import { votesSeen } from '#shared/protocols/paxos/questions/knowledge.ts';
import { positionTable } from '#shared/protocols/paxos/questions/question-table.ts';

const QUESTIONS = CONCEPTS.flatMap((concept) =>
  Array.from({ length: 40 }, (_, seed) => generateQuestion(concept, String(seed))),
);
const cellsOf = ({ position }) =>
  positionTable(position).flatMap((row) => row.cells.map((cell) => ({ ...row, ...cell })));

test('the table of a question’s position blames nobody, and marks a round as chosen only if its letters prove that', () => {
  expect(QUESTIONS.flatMap(cellsOf).filter(({ broke }) => broke !== undefined)).toEqual([]);
  for (const question of QUESTIONS.filter(({ prompt }) => prompt.form === 'is-chosen')) {
    expect(cellsOf(question).some(({ verdict }) => verdict === 'chosen')).toBe(question.key === 'yes');
  }
});

test('an officer’s table has exactly the acceptances and the promises that its letters tell of', () => {
  for (const question of QUESTIONS.filter(({ position }) => position.seat.startsWith('P'))) {
    const cells = cellsOf(question);
    const { position } = question;
    const accepted = cells.filter(({ state }) => state === 'accepted').map(({ n, general }) => `${n} ${general}`);
    const votes = votesSeen(position).flatMap(({ pair, generals }) => generals.map((army) => `${pair.n} A${army}`));
    expect(accepted.toSorted()).toEqual(votes.toSorted());
    for (const { n, from, accepted: report } of position.letters.filter(({ kind }) => kind === 'promise'))
      expect(cells).toContainEqual(expect.objectContaining({ n, general: from, promise: { report } }));
  }
});

test('a stale promise has a cell in the table, even if the question leaves out its prepare', () => {
  const stale = { id: 'b', re: 'a', kind: 'promise', from: 'A2', to: 'P1', n: 1, accepted: null };
  const position = { armies: 3, seat: 'P1', letters: [stale, stale], votes: null, notebook: null };
  expect(cellsOf({ position })).toContainEqual(
    expect.objectContaining({ n: 1, general: 'A2', state: 'promised', arrivals: 2 }),
  );
});
