/** `npm run scenes` rewrites the solutions in examples/puzzles/. */
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { writeRecord } from '#shared/engine/game/record.ts';
import { readRecord } from '#shared/engine/judge/judge.ts';
import { shortestSolution, classPuzzlesOf, solvesPuzzle, allClassPuzzles } from '#shared/learning/puzzles/puzzles.ts';
import { searchForWin } from '#shared/learning/puzzles/search.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { judgeRecord } from '#shared/protocols/two-phase-commit/judge.ts';
import { puzzles as model, PUZZLES } from '#shared/protocols/two-phase-commit/puzzles/model.ts';
import {
  campIn,
  isSplit,
  type Challenge,
  type Move,
  type TwoPhasePosition,
} from '#shared/protocols/two-phase-commit/puzzles/position.ts';
import { finish, randomGameOf } from '../../../support/puzzles.ts';
import { seedsFrom } from '../../../support/seeds.ts';

/** Each puzzle's par, the rule that its flaw breaks, and how any attack ends after the right repair. */
const SOLVED = { 'majority-commit': [6, 'T1', 'aborted'], 'leave-after-yes': [10, 'T3', 'blocked'] } as const;

const endOf = (challenge: Challenge, moves: readonly Move[]) =>
  model.positionsOf(challenge, moves).at(-1) ?? model.opening(challenge);

/** The officer is down, and every general who is up can only wait. */
function isBlocked(position: TwoPhasePosition): boolean {
  const up = position.camps.filter(({ isDown }) => !isDown);
  return campIn(position, 0).isDown && up.length > 0 && up.every(({ state }) => state === 'prepared');
}

function winAfter(challenge: Challenge, opening: readonly Move[] = []): readonly Move[] | null {
  const found = finish(searchForWin(model, challenge, endOf(challenge, opening)));
  expect(found.kind).not.toBe('limit');
  return found.kind === 'win' ? [...opening, ...found.moves] : null;
}

function verdictOn(challenge: Challenge, moves: readonly Move[]) {
  const record = model.recordOf(challenge, model.positionsOf(challenge, moves), 'game');
  expect(readRecord(PROTOCOLS, writeRecord(record))).toEqual({ ok: true, record });
  return judgeRecord(record);
}

describe.each(Object.entries(SOLVED))('%s', (id, [par, rule, ending]) => {
  const puzzle = PUZZLES[id as keyof typeof PUZZLES];
  const { repairs, right } = puzzle.flaw;
  const sound = model.repaired(puzzle, right);
  const solution = winAfter(puzzle) ?? [];

  test(`the shortest solution has ${par} moves, and the referee reports only rule ${rule}`, async () => {
    expect(solution).toHaveLength(par);
    expect(verdictOn(puzzle, solution)).toMatchObject({ outcome: 'broken', violations: [{ rule }] });
    await expect(writeRecord(model.recordOf(puzzle, model.positionsOf(puzzle, solution), id))).toMatchFileSnapshot(
      path.join(import.meta.dirname, `../../../../examples/puzzles/${id}.jsonl`),
    );
  });

  test(`after the right repair, an attack ends ${ending} with no rule broken`, () => {
    const others = seedsFrom(1, 100).map((seed) => winAfter(puzzle, randomGameOf(model, puzzle, seed, 3)));
    for (const attack of [solution, ...others.filter((moves) => moves !== null)]) {
      const { isBroken, positions } = model.rematch(puzzle, attack, sound);
      const moves = positions.flatMap(({ move }) => move ?? []);
      expect(isBroken).toBe(false);
      expect(verdictOn(sound, moves)).toMatchObject({ outcome: ending, violations: [] });
    }
  });

  test('the right repair cannot be broken, even with both raids and copied letters', () => {
    expect(winAfter({ ...sound, powers: { raid: 2, copy: 1 } })).toBeNull();
  });

  test('each wrong repair can be broken, and the referee reports its rule', () => {
    const reported = repairs
      .filter((repair) => repair !== right)
      .map((repair) => model.repaired(puzzle, repair))
      .map((challenge) => verdictOn(challenge, winAfter(challenge) ?? []).violations.map((one) => one.rule));
    expect(reported).toEqual(rule === 'T1' ? [['T1'], ['T1']] : [['T3'], ['T2']]);
  });

  test('the referee agrees with the board on random games under every plan', () => {
    for (const challenge of [puzzle, ...repairs.map((repair) => model.repaired(puzzle, repair))]) {
      for (const seed of seedsFrom(1, 500)) {
        const moves = randomGameOf(model, challenge, seed, 16);
        const end = endOf(challenge, moves);
        const { broken, outcome } = verdictOn(challenge, moves);
        expect(broken.atomicity !== null, `seed ${seed}`).toBe(isSplit(end));
        if (outcome !== 'broken') expect(outcome === 'blocked', `seed ${seed}`).toBe(isBlocked(end));
      }
    }
  });
});

describe('class puzzles, looked up through the protocol registry', () => {
  test.each(allClassPuzzles(PROTOCOLS))(
    '%s accepts its solution, and rejects a truncated, extended or made-up one',
    (id) => {
      const moves = shortestSolution(PROTOCOLS, id);
      const tries = [moves, moves.slice(0, -1), [...moves, 'nonsense'], ['__proto__'], []];
      expect(tries.map((one) => solvesPuzzle(PROTOCOLS, id, one))).toEqual([true, false, false, false, false]);
    },
  );

  test('the list of Paxos puzzles for classes keeps its released ids and order', () => {
    expect(classPuzzlesOf(protocolIn(PROTOCOLS, {}).outline).join(' ')).toBe(
      'accept-everything first-order-wins no-report one-reply no-promise first-report paxos-stall memory-only count-copies',
    );
  });

  test('each protocol lists only its own puzzles', () => {
    expect(classPuzzlesOf(protocolIn(PROTOCOLS, { protocol: 'two-phase-commit' }).outline)).toEqual(
      Object.keys(SOLVED),
    );
    expect([...classPuzzlesOf(protocolIn(PROTOCOLS, {}).outline), ...Object.keys(SOLVED)]).toEqual(
      allClassPuzzles(PROTOCOLS),
    );
  });
});
