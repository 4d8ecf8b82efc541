/** `npm run scenes` rewrites the solutions in examples/puzzles/. */
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { writeRecord } from '#shared/engine/game/record.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { hintsFor, obstaclesIn, unmatchedVotes } from '#shared/protocols/paxos/puzzles/advice.ts';
import { isWon, startPosition, wayToAgree, type Challenge } from '#shared/protocols/paxos/puzzles/challenge.ts';
import { PAXOS_PLAN } from '#shared/protocols/paxos/puzzles/plan.ts';
import { legalMoves, play, positionsOf } from '#shared/protocols/paxos/puzzles/moves.ts';
import { timesChosen } from '#shared/protocols/paxos/puzzles/position.ts';
import { PUZZLE_IDS, PUZZLES, withRepair, type PuzzleId } from '#shared/protocols/paxos/puzzles/puzzles.ts';
import { replayAttack } from '#shared/protocols/paxos/puzzles/rematch.ts';
import { puzzles as model } from '#shared/protocols/paxos/puzzles/model.ts';
import { analyse, searchForWin } from '#shared/learning/puzzles/search.ts';
import {
  endOf,
  finish,
  movesIn,
  randomMoves,
  randomWin,
  recordAfter,
  shortestWin,
  solve,
} from '../../../support/puzzles.ts';
import { isLong, seedsFrom } from '../../../support/seeds.ts';

/** Each puzzle's par, the referee's outcome for its solution, and a rule that the referee blames. */
const SOLVED = {
  'accept-everything': [6, 'broken', 'O1'],
  'first-order-wins': [6, 'undecided', null],
  'no-report': [6, 'broken', 'O1'],
  'one-reply': [8, 'broken', 'O1'],
  'no-promise': [10, 'broken', 'G2'],
  'first-report': [14, 'broken', 'O4'],
  'paxos-stall': [14, 'undecided', null],
  'memory-only': [11, 'broken', 'G2'],
  'count-copies': [10, 'broken', 'O1'],
  'late-promise': [5, 'broken', 'O2'],
  'reused-number': [5, 'broken', 'O5'],
  'unraised-promise': [8, 'broken', 'G9'],
} as const;

/** The length of the shortest win, by a search that merges no mirror images and skips no move. */
function plainSearch(challenge: Challenge): number | null {
  const seen = new Set<string>();
  let frontier = [startPosition(challenge)];
  for (let depth = 0; frontier.length > 0; depth += 1) {
    if (frontier.some((position) => isWon(challenge, position))) return depth;
    frontier = frontier
      .flatMap((position) => legalMoves(challenge, position).map((move) => play(challenge, position, move)))
      .filter((position) => {
        const officers = position.officers.map(({ n, value, heard, held, stragglers, acceptedBy, refused }) => [
          [n, value ?? heard, held, stragglers, acceptedBy.toSorted((a, b) => a - b)],
          challenge.plan.refused && refused,
        ]);
        const spoiled = challenge.goal.kind === 'stall' && position.spoiled;
        const key = JSON.stringify([position.generals, officers, timesChosen(position), position.powers, spoiled]);
        return !seen.has(key) && seen.add(key);
      });
  }
  return null;
}

describe.each(Object.entries(SOLVED))('%s', (id, [par, outcome, blamed]) => {
  const puzzle = PUZZLES[id as PuzzleId];
  const { repairs = [], right = 'promise' } = puzzle.flaw ?? {};
  const { prologue = [] } = puzzle;
  const solution = shortestWin(puzzle);

  test(`the shortest solution has ${par} moves`, () => {
    expect(solution).toHaveLength(par);
  });

  if (isLong || par < 14)
    test('a search without shortcuts finds nothing shorter', () => {
      expect(plainSearch(puzzle)).toBe(par);
    });

  test('the solution is the record in examples/puzzles/, and the referee agrees with the board', async () => {
    const record = recordAfter(puzzle, [...prologue, ...solution], id);
    const text = writeRecord(record);
    expect(readRecord(text)).toEqual({ ok: true, record });
    const verdict = judgeRecord(record);
    expect(verdict.outcome).toBe(outcome);
    if (blamed !== null) expect(verdict.blame.map(({ rule }) => rule)).toContain(blamed);
    await expect(text).toMatchFileSnapshot(path.join(import.meta.dirname, `../../../../examples/puzzles/${id}.jsonl`));
  });

  test('the right repair defeats every attack, and the armies then agree', () => {
    for (const attack of [solution, ...seedsFrom(1, 100).map((seed) => randomWin(puzzle, seed))]) {
      const { isBroken, positions } = replayAttack(puzzle, [...prologue, ...attack], withRepair(puzzle, right));
      expect(isBroken).toBe(false);
      expect(positions.map(timesChosen).at(-1)).toHaveLength(1);
    }
    // Asking one general is the exception: the next puzzle breaks it with the same officers.
    expect(solve(withRepair(puzzle, right)).kind).toBe(id === 'no-report' ? 'win' : 'none');
  });

  test.each(repairs.filter((repair) => repair !== right))('the wrong repair %s can be broken', (repair) => {
    expect(shortestWin(withRepair(puzzle, repair)).length).toBeGreaterThan(0);
  });

  test('after any first moves, undoing as advised and then following the most explicit hint solves the puzzle', () => {
    for (const seed of seedsFrom(1, 20)) {
      const positions = positionsOf(puzzle, randomMoves(puzzle, seed, 8), startPosition(puzzle));
      const { undo } = finish(analyse(model, puzzle, positions));
      let position = positions.at(-1 - (undo ?? 0)) ?? startPosition(puzzle);
      if (undo !== null) expect(solve(puzzle, positions.at(-undo)).kind).toBe('none');
      for (let left = shortestWin(puzzle, position).length; left > 0; left -= 1) {
        const hint = hintsFor(puzzle, position, shortestWin(puzzle, position)).at(-1);
        if (hint?.kind === 'move') position = play(puzzle, position, hint.move);
      }
      expect(isWon(puzzle, position)).toBe(true);
    }
  });
});

describe('Paxos', () => {
  const { paxos } = PUZZLES;

  test('is the plan that results from the right repairs of the first six puzzles', () => {
    const first = PUZZLE_IDS.slice(0, 6);
    const plans = first.map((id) => withRepair(PUZZLES[id], PUZZLES[id].flaw?.right ?? 'leap').plan);
    expect(plans).toEqual([...first.slice(1).map((id) => PUZZLES[id].plan), paxos.plan]);
    expect({ ...paxos.plan, refused: 'retry', storage: 'both' }).toEqual(PAXOS_PLAN);
  });

  test('cannot be broken by any attack', () => {
    expect(solve(paxos).kind).toBe('none');
  });

  if (isLong)
    test('cannot be broken by a search without shortcuts either', () => {
      expect(plainSearch(paxos)).toBeNull();
    });

  test.each([
    ['first-order-wins', 'numbers'],
    ['one-reply', 'ask_majority'],
    ['no-promise', 'promise'],
  ] as const)('the right repair of %s cannot be deadlocked by cutting off one general', (id, repair) => {
    const { plan, cast } = withRepair(PUZZLES[id], repair);
    expect(solve({ plan, cast: { ...cast, powers: { cut: 1 } }, goal: { kind: 'deadlock' } }).kind).toBe('none');
  });

  test('obstaclesIn names the rules that block an attack', () => {
    const after = (moves: string) => endOf(paxos, movesIn(paxos, moves));
    const chosen = 's10 d11 d12 d11 d12';
    expect(obstaclesIn(paxos, after(chosen))).toEqual([
      { kind: 'will-adopt', officer: 2, value: '06:00' },
      { kind: 'will-adopt', officer: 3, value: '06:00' },
    ]);
    expect(obstaclesIn(paxos, after(`${chosen} s30 d33 d32`))).toEqual([
      { kind: 'refused', officer: 2, n: 2, value: null, generals: [2, 3] },
      { kind: 'adopted', officer: 3, value: '06:00' },
    ]);
  });

  test('one time under two numbers is not chosen, and another can still win', () => {
    const puzzle = PUZZLES['same-number'];
    const start = startPosition(puzzle);
    expect(unmatchedVotes(start)).toEqual([
      { n: 1, value: '06:00' },
      { n: 3, value: '06:00' },
    ]);
    const record = recordAfter(puzzle, [...(puzzle.prologue ?? []), ...shortestWin(puzzle)], 'same-number');
    // The only fault is the order of the officer who took 06:00 for chosen.
    const violations = [{ by: 'army 3', rule: 'X1' }];
    expect(judgeRecord(record)).toMatchObject({ chosen: [{ value: '07:00' }], violations });
  });

  test('the search ends although officers may retry for ever', () => {
    const stall = PUZZLES['paxos-stall'];
    expect(solve({ ...stall, goal: { kind: 'split' } }).kind).toBe('none');
  });

  test('the solved paxos-stall puzzle can still reach agreement once the red army stops interfering', () => {
    const stall = PUZZLES['paxos-stall'];
    const end = endOf(stall, shortestWin(stall));
    expect(wayToAgree(stall, end)?.at(-1)?.chosen).toHaveLength(1);
  });
});

test('a search reports its progress, and stops at its limit', () => {
  const steps = searchForWin(model, PUZZLES.paxos, startPosition(PUZZLES.paxos), 1200);
  expect(steps.next().value).toMatchObject({ searched: 1000 });
  expect(steps.next().value).toEqual({ kind: 'limit', searched: 1200 });
});
