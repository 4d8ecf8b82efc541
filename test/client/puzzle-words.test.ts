/** Whatever a student does in a puzzle, the page has a sentence for it. */
import { describe, expect, test } from 'vitest';
import { planLines } from '../../client/paxos/words/plan.ts';
import { hintWords, linesRun, lossWords, turnWords } from '../../client/paxos/puzzles/words.ts';
import commitKit from '../../client/two-phase-commit/puzzles/kit.ts';
import { hintsFor } from '../../shared/paxos/puzzles/advice.ts';
import { startOf } from '../../shared/paxos/puzzles/challenge.ts';
import { positionsOf } from '../../shared/paxos/puzzles/position.ts';
import { PUZZLES, repaired } from '../../shared/paxos/puzzles/puzzles.ts';
import { puzzles as model } from '../../shared/paxos/puzzles/model.ts';
import { analyse } from '../../shared/puzzles/search.ts';
import { PUZZLES as COMMIT_PUZZLES } from '../../shared/two-phase-commit/puzzles/model.ts';
import { finish, movesIn, randomGameOf, randomMoves, shortestWin } from '../support/puzzles.ts';
import { seedsFrom } from '../support/seeds.ts';

const SENTENCE = /^(?!.*(undefined|null|NaN|[Gg]eneral 0|[Oo]fficer 0|#0|generals? [,.]))[A-Z0-9#].*[.?]$/;

const CHALLENGES = Object.entries(PUZZLES).flatMap(([id, puzzle]) => [
  ...(puzzle.flaw === null ? [] : [[id, puzzle] as const]),
  ...(puzzle.flaw?.repairs ?? [])
    .filter((one) => one !== puzzle.flaw?.right)
    .map((one) => [`${id}, ${one}`, repaired(puzzle, one)] as const),
]);

test.each(CHALLENGES)('%s: every move, hint and loss is told', (_, challenge) => {
  const { plan } = challenge;
  const lines = planLines(plan).map(({ id }) => id);
  for (const hint of hintsFor(challenge, startOf(challenge), shortestWin(challenge), 'accept'))
    expect(hintWords(plan, hint)).toMatch(SENTENCE);
  for (const seed of seedsFrom(1, 20)) {
    const positions = positionsOf(challenge, randomMoves(challenge, seed, 12));
    for (const [index, { last }] of positions.entries()) {
      if (last === null) continue;
      expect(turnWords(challenge, positions.slice(0, index + 1))).toMatch(SENTENCE);
      if (last.move.kind !== 'cut') expect(lines).toContain(linesRun(plan, last).at(-1));
    }
    const { undo } = finish(analyse(model, challenge, positions));
    if (undo === null) continue;
    expect(lossWords(challenge, positions.slice(0, positions.length - undo + 1))).toMatch(SENTENCE);
  }
});

describe('a lost game is explained by the rule at work', () => {
  test.each([
    ['first-order-wins', 's10 d11 d12', '06:00 is chosen, and that can’t be taken back.'],
    ['no-report', 's20 d21 d22', 'Officer 1 can’t get #1 06:00 past generals 1 and 2, who accepted a higher number.'],
    [
      'one-reply',
      's10 d11 d11 d12 d13',
      'Whichever generals you let through now, officer 2 will hear of 06:00 and adopt it.',
    ],
    ['one-reply', 's10 d11 d11 d12 s20 d21', 'Officer 2 has adopted 06:00, so those letters can only confirm it.'],
    ['first-report', 's20 d21 d22', 'Officer 1 can’t get #1 past generals 1 and 2, who promised a higher number.'],
    ['memory-only', 'r01', 'Your only raid is spent, and that general forgot nothing that you can use.'],
  ] as const)('%s after %s', (id, moves, words) => {
    const positions = positionsOf(PUZZLES[id], movesIn(PUZZLES[id], moves));
    expect(finish(analyse(model, PUZZLES[id], positions)).undo).toBe(1);
    expect(lossWords(PUZZLES[id], positions)).toBe(words);
  });
});

describe.each(Object.entries(COMMIT_PUZZLES))('%s', (_, puzzle) => {
  const { model: game, hints, linesRun: linesOf, planOf } = commitKit;
  const { line, repairs } = puzzle.flaw;

  test.each([null, ...repairs])('with the repair %s, every move, hint and loss is told', (repair) => {
    const challenge = repair === null ? puzzle : game.repaired(puzzle, repair);
    const lines = planOf(challenge).flatMap((section) => section.lines.map(({ id }) => id));
    for (const seed of seedsFrom(1, 40)) {
      const positions = game.positionsOf(challenge, randomGameOf(game, challenge, seed, seed * 3));
      const told = positions.slice(1).map((__, index) => commitKit.turnWords(challenge, positions.slice(0, index + 2)));
      const { found, undo } = finish(analyse(game, challenge, positions.slice(0, 3)));
      if (undo !== null) told.push(commitKit.lossWords(challenge, positions.slice(0, 4 - undo)));
      if (found.kind === 'win') told.push(...hints(challenge, positions[2], found.moves, line).map(({ text }) => text));
      for (const sentence of told) expect(sentence).toMatch(SENTENCE);
      expect(lines).toEqual(expect.arrayContaining(positions.flatMap((position) => linesOf(challenge, position))));
    }
  });
});
