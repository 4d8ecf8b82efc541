/** Whatever a student does in a puzzle, the page has a sentence for it. */
import { describe, expect, test } from 'vitest';
import { puzzleHintWords, lossWords, turnWords } from '#client/protocols/paxos/puzzles/words.ts';
import commitKit from '#client/protocols/two-phase-commit/puzzles/kit.ts';
import { hintsFor } from '#shared/protocols/paxos/puzzles/advice.ts';
import { startPosition } from '#shared/protocols/paxos/puzzles/challenge.ts';
import { positionsOf } from '#shared/protocols/paxos/puzzles/moves.ts';
import { PUZZLES, withRepair } from '#shared/protocols/paxos/puzzles/puzzles.ts';
import { puzzles as model } from '#shared/protocols/paxos/puzzles/model.ts';
import { analyse, searchForWin } from '#shared/learning/puzzles/search.ts';
import { PUZZLES as COMMIT_PUZZLES } from '#shared/protocols/two-phase-commit/puzzles/model.ts';
import { finish, movesIn, randomGameOf, randomMoves, shortestWin } from '../../../support/puzzles.ts';
import { seedsFrom } from '../../../support/seeds.ts';

const SENTENCE = /^(?!.*(undefined|null|NaN|[Gg]eneral 0|[Oo]fficer 0|#0|generals? [,.]))[A-Z0-9#].*[.?]$/;

const CHALLENGES = Object.entries(PUZZLES).flatMap(([id, puzzle]) => [
  ...(puzzle.flaw === null ? [] : [[id, puzzle] as const]),
  ...(puzzle.flaw?.repairs ?? [])
    .filter((one) => one !== puzzle.flaw?.right)
    .map((one) => [`${id}, ${one}`, withRepair(puzzle, one)] as const),
]);

test.each(CHALLENGES)('%s: every move, hint and loss is described in a full sentence', (_, challenge) => {
  const { plan } = challenge;
  for (const hint of hintsFor(challenge, startPosition(challenge), shortestWin(challenge)))
    expect(puzzleHintWords(plan, hint)).toMatch(SENTENCE);
  for (const seed of seedsFrom(1, 20)) {
    const positions = positionsOf(challenge, randomMoves(challenge, seed, 12), startPosition(challenge));
    for (const [index, { last }] of positions.entries()) {
      if (last === null || index === 0) continue;
      expect(turnWords(challenge, positions.slice(0, index + 1))).toMatch(SENTENCE);
    }
    const { undo } = finish(analyse(model, challenge, positions));
    if (undo === null) continue;
    expect(lossWords(challenge, positions.slice(0, positions.length - undo + 1), positions.at(-1))).toMatch(SENTENCE);
  }
});

describe('a failed attack is explained by the rule that stopped it', () => {
  test.each([
    ['first-order-wins', 's10 d11 d12', '06:00 is chosen, and that can’t be taken back.'],
    ['no-report', 's20 d21 d22', 'Officer 1 can’t get #1 06:00 past generals 1 and 2, who accepted a higher number.'],
    ['one-reply', 's10 d11 d11 d12 d13', 'Whichever generals reply, officer 2 hears of 06:00 and adopts it.'],
    ['one-reply', 's10 d11 d11 d12 s20 d21', 'Officer 2 has adopted 06:00, so those letters can only confirm it.'],
    ['first-report', 's20 d21 d22', 'Officer 1 can’t get #1 past generals 1 and 2, who promised a higher number.'],
    ['memory-only', 'r01', 'Your only raid is spent, and it erased nothing useful.'],
  ] as const)('%s after %s', (id, moves, words) => {
    const positions = positionsOf(PUZZLES[id], movesIn(PUZZLES[id], moves));
    expect(finish(analyse(model, PUZZLES[id], positions)).undo).toBe(1);
    expect(lossWords(PUZZLES[id], positions, positions.at(-1))).toBe(words);
  });
});

describe.each(Object.entries(COMMIT_PUZZLES))('%s', (_, puzzle) => {
  const { model: game, hints } = commitKit;
  const { repairs } = puzzle.flaw;

  test.each([null, ...repairs])(
    'with the repair %s, every move, hint and loss is described in a full sentence',
    (repair) => {
      const challenge = repair === null ? puzzle : game.repaired(puzzle, repair);
      for (const seed of seedsFrom(1, 40)) {
        const positions = game.positionsOf(challenge, randomGameOf(game, challenge, seed, seed * 3));
        const told = positions
          .slice(1)
          .map((__, index) => commitKit.turnWords(challenge, positions.slice(0, index + 2)));
        const { found, undo } = finish(analyse(game, challenge, positions.slice(0, 3)));
        if (undo !== null) told.push(commitKit.lossWords(challenge, positions.slice(0, 4 - undo)));
        if (found.kind === 'win') told.push(...hints(challenge, positions[2], found.moves).map(({ text }) => text));
        for (const sentence of told) expect(sentence).toMatch(SENTENCE);
      }
    },
  );
});

describe('the rules of two-phase commit', () => {
  const { model: game, planOf, boardPositionOf } = commitKit;
  const first = COMMIT_PUZZLES['majority-commit'];

  test.each([
    ['majority-commit', '', 'prepare commit vote'],
    ['majority-commit', 'd3 v3', 'prepare commit abort vote'],
    ['majority-commit', 'd1 d2 v1 v2 d1 t3', 'prepare commit vote follow unvoted'],
    ['leave-after-yes', '', 'prepare commit vote follow ask doubt'],
    ['leave-after-yes', 'd1 t1', 'prepare commit give-up vote follow ask doubt'],
  ] as const)('%s, after the moves “%s”, shows only the lines %s', (id, moves, expected) => {
    const puzzle = COMMIT_PUZZLES[id];
    const positions = [game.opening(puzzle)];
    for (const move of moves.split(' ').filter(Boolean)) {
      positions.push(game.play(puzzle, positions.at(-1), game.legalMove(puzzle, positions.at(-1), move)));
    }
    const lines = planOf(puzzle, positions).flatMap((section) => section.lines.map((line) => line.id));
    expect(lines.join(' ')).toBe(expected);
  });

  test.each([null, ...first.flaw.repairs])(
    'with the repair %s, the first puzzle hides time-out moves at first, but always offers the move a hint names',
    (repair) => {
      const challenge = repair === null ? first : game.repaired(first, repair);
      const offeredIn = (position): readonly string[] => {
        const { far, near, campOf, stops } = boardPositionOf(challenge, [position]);
        const powers = [...near, ...far].flatMap((seat) => campOf(seat).powers ?? []);
        return [...powers, ...stops.flatMap(({ letter, power }) => [letter, power])].flatMap((one) => one?.id ?? []);
      };
      const opening = game.opening(challenge);
      expect(offeredIn(opening).join(' ')).toBe(repair === 'quiet_majority' ? 't0 d1 d2 d3' : 'd1 d2 d3');

      const reached = new Map([[game.keyOf(challenge, opening), opening]]);
      for (const position of reached.values()) {
        const found = finish(searchForWin(game, challenge, position));
        if (found.kind !== 'win' || found.moves.length === 0) continue;
        expect(offeredIn(position)).toContain(game.moveId(found.moves[0]));
        for (const id of offeredIn(position)) {
          const next = game.play(challenge, position, game.legalMove(challenge, position, id));
          reached.set(game.keyOf(challenge, next), next);
        }
      }
    },
  );
});
