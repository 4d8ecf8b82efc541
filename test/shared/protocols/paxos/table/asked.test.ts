import { expect, test } from 'vitest';
import { CONCEPTS } from '../../../../../shared/protocols/paxos/questions/concepts.ts';
import { generateQuestion } from '../../../../../shared/protocols/paxos/questions/generate.ts';
import { votesSeen } from '../../../../../shared/protocols/paxos/questions/knowledge.ts';
import { questionTable } from '../../../../../shared/protocols/paxos/table/asked.ts';

const QUESTIONS = CONCEPTS.flatMap((concept) =>
  Array.from({ length: 40 }, (_, seed) => generateQuestion(concept, String(seed))),
);
const cellsOf = (question) => questionTable(question).flatMap((row) => row.cells.map((cell) => ({ ...row, ...cell })));

test('the table of rounds shown with a question has no verdict and no inferred cell', () => {
  const telling = QUESTIONS.flatMap(cellsOf).filter(
    ({ verdict, shutBy, broke, state }) => verdict ?? shutBy ?? broke ?? ['passed', 'supposed'].includes(state),
  );
  expect(telling).toEqual([]);
});

test('an officer’s table has exactly the acceptances and the promises that its letters tell of', () => {
  for (const question of QUESTIONS.filter(({ position }) => position.seat.startsWith('P'))) {
    const [cells, { position }] = [cellsOf(question), question];
    const accepted = cells.filter(({ state }) => state === 'accepted').map(({ n, general }) => `${n} ${general}`);
    const votes = votesSeen(position).flatMap(({ pair, generals }) => generals.map((army) => `${pair.n} A${army}`));
    expect(accepted.toSorted()).toEqual(votes.toSorted());
    for (const { n, from, accepted: report } of position.letters.filter(({ kind }) => kind === 'promise'))
      expect(cells).toContainEqual(expect.objectContaining({ n, general: from, promise: { report } }));
  }
});

test('the table for a question about what to report does not reveal the answer in an earlier promise', () => {
  const cells = QUESTIONS.filter(({ prompt }) => prompt.form === 'report').flatMap(cellsOf);
  expect(cells.filter(({ state }) => state === 'promised')).not.toEqual([]);
  expect(cells.filter(({ promise }) => promise !== undefined)).toEqual([]);
});

test('a stale promise has a cell in the table, even if the question leaves out its prepare', () => {
  const stale = { id: 'b', re: 'a', kind: 'promise', from: 'A2', to: 'P1', n: 1, accepted: null };
  const position = { armies: 3, seat: 'P1', letters: [stale, stale], votes: null, notebook: null };
  expect(cellsOf({ prompt: { form: 'promises-needed', n: 4 }, position })).toContainEqual(
    expect.objectContaining({ n: 1, general: 'A2', state: 'promised', arrivals: 2 }),
  );
});
