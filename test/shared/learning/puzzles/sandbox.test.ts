import { describe, expect, test } from 'vitest';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { writeRecord } from '#shared/engine/game/record.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { SANDBOX_CHOICES } from '#shared/protocols/paxos/puzzles/design.ts';
import { PAXOS_PLAN } from '#shared/protocols/paxos/puzzles/plan.ts';
import { PUZZLES, withRepair } from '#shared/protocols/paxos/puzzles/puzzles.ts';
import {
  challengeOf,
  DEFAULT_SANDBOX,
  sandboxQuery,
  readSandboxQuery,
} from '#shared/protocols/paxos/puzzles/sandbox.ts';
import { prngOf } from '../../../support/prng.ts';
import { endOf, randomMoves, recordAfter, shortestWin, solve } from '../../../support/puzzles.ts';
import { seedsFrom } from '../../../support/seeds.ts';

const read = (query: string) => readSandboxQuery((name) => new URLSearchParams(query).get(name));

/** A different design and cast for each seed. */
function sandboxOf(seed: number) {
  const random = prngOf(seed);
  const lines = Object.entries(SANDBOX_CHOICES).map(([line, choices]) => [line, random.pickFrom(choices)]);
  const design = { ...Object.fromEntries(lines), quorum: '2' };
  return { design, generals: seed % 3 === 0 ? 5 : 3, officers: seed % 5 === 0 ? 2 : 3 };
}

test('with every rule on, no attack succeeds', () => {
  expect(solve(challengeOf(DEFAULT_SANDBOX)).kind).toBe('none');
});

test.each([
  ['unique', 'G11'],
  ['majority', 'O1'],
  ['ask', 'O1'],
  ['senders', 'O1'],
  ['highest', 'O4'],
  ['adopt', 'O3'],
  ['promise', 'G2'],
  ['raise', 'G9'],
  ['refuse', 'G3'],
  ['store', 'G8'],
] as const)('without the rule "%s" an attack succeeds, in which the referee sees %s', (rule, broken) => {
  const challenge = challengeOf(read(`off=${rule}`).sandbox);
  const { outcome, violations } = judgeRecord(recordAfter(challenge, shortestWin(challenge), rule));
  expect(outcome).toBe('broken');
  expect(violations.map((one) => one.rule)).toContain(broken);
});

test('any game under any plan is a valid record, and the referee and the board agree on what is chosen', () => {
  const repairs = Object.values(PUZZLES).flatMap(
    (puzzle) => puzzle.flaw?.repairs.map((one) => withRepair(puzzle, one)) ?? [],
  );
  const challenges = [
    ...repairs.filter(({ plan }) => plan.chosen === 'majority'),
    ...seedsFrom(1, 3000).map((seed) => challengeOf(sandboxOf(seed))),
  ];
  for (const [seed, challenge] of challenges.entries()) {
    const moves = randomMoves(challenge, seed, 40);
    const result = readRecord(writeRecord(recordAfter(challenge, moves, 'game')));
    if (!result.ok) throw new Error(`seed ${seed}: ${JSON.stringify(result.flaw)}`);
    const pairs = (chosen: readonly { n: number; value: string }[]) => chosen.map(({ n, value }) => [n, value]);
    expect(pairs(judgeRecord(result.record).chosen), `seed ${seed}`).toEqual(pairs(endOf(challenge, moves).chosen));
  }
});

test('bots that follow Paxos break no rule, whatever the red army does', () => {
  for (const seed of seedsFrom(1, 1000)) {
    const cast = { generals: seed % 2 === 0 ? 3 : 5, officers: 3, powers: { raid: 2, copy: 2, cut: 1 } };
    const challenge = { plan: PAXOS_PLAN, cast, goal: { kind: 'split' } } as const;
    expect(
      judgeRecord(recordAfter(challenge, randomMoves(challenge, seed, 60), 'game')).violations,
      `seed ${seed}`,
    ).toEqual([]);
  }
});

describe('a sandbox link', () => {
  test('restores the position that it was made from', () => {
    for (const seed of seedsFrom(1, 500)) {
      const sandbox = sandboxOf(seed);
      const moves = randomMoves(challengeOf(sandbox), seed, seed % 20);
      expect(read(String(new URLSearchParams(sandboxQuery(sandbox, moves))))).toEqual({
        sandbox,
        moves,
        isWhole: true,
      });
    }
  });

  test('without a query opens standard Paxos with no moves', () => {
    expect(read('')).toEqual({ sandbox: DEFAULT_SANDBOX, moves: [], isWhole: true });
  });

  test.each([
    'off=promise.nonsense',
    'off=constructor',
    'design=ask%3D9',
    'generals=4',
    'officers=1e9',
    'moves=d11',
    'moves=s10.s10',
    'moves=s1',
  ])('is reported as damaged if its query is %s', (query) => {
    expect(read(query).isWhole).toBe(false);
  });

  test('that is cut short keeps its settings and its complete moves', () => {
    expect(read('off=promise&moves=s10.d11.d')).toMatchObject({
      sandbox: { design: { promise: 'no' } },
      moves: [{}, {}],
    });
  });
});
