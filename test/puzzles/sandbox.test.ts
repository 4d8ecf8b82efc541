import { describe, expect, test } from 'vitest';
import { readRecord } from '../../shared/paxos/play/record.ts';
import { writeRecord } from '../../shared/game/record.ts';
import { judgeRecord } from '../../shared/paxos/judge/judge.ts';
import { PAXOS } from '../../shared/paxos/puzzles/plan.ts';
import { PUZZLES, repaired } from '../../shared/paxos/puzzles/puzzles.ts';
import { recordOf } from '../../shared/paxos/puzzles/record.ts';
import {
  challengeOf,
  DEFAULT_SANDBOX,
  queryOf,
  readQuery,
  SANDBOX_RULES,
  underPaxos,
} from '../../shared/paxos/puzzles/sandbox.ts';
import { endOf, randomMoves, shortestWin, solve } from '../support/puzzles.ts';
import { seedsFrom } from '../support/seeds.ts';

/** A different combination of rules and armies for each seed. */
const sandboxOf = (seed: number) => ({
  off: SANDBOX_RULES.filter((_, bit) => ((seed * 389) >> bit) & 1),
  generals: seed % 3 === 0 ? 5 : 3,
  officers: seed % 5 === 0 ? 2 : 3,
});

const read = (query: string) => readQuery((name) => new URLSearchParams(query).get(name));

test('with every rule on, there is no break', () => {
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
] as const)('without the rule "%s" there is a break, in which the referee sees %s', (rule, broken) => {
  const challenge = challengeOf({ ...DEFAULT_SANDBOX, off: [rule] });
  const { outcome, violations } = judgeRecord(recordOf(challenge, shortestWin(challenge), rule));
  expect(outcome).toBe('broken');
  expect(violations.map((one) => one.rule)).toContain(broken);
});

test('any game under any plan is a valid record, and the referee chooses what the board does', () => {
  const repairs = Object.values(PUZZLES).flatMap(
    (puzzle) => puzzle.flaw?.repairs.map((one) => repaired(puzzle, one)) ?? [],
  );
  const challenges = [
    ...repairs.filter(({ plan }) => plan.chosen === 'majority'),
    ...seedsFrom(1, 3000).map((seed) => challengeOf(sandboxOf(seed))),
  ];
  for (const [seed, challenge] of challenges.entries()) {
    const moves = randomMoves(challenge, seed, 40);
    const result = readRecord(writeRecord(recordOf(challenge, moves, 'game')));
    if (!result.ok) throw new Error(`seed ${seed}: ${JSON.stringify(result.flaw)}`);
    const pairs = (chosen: readonly { n: number; value: string }[]) => chosen.map(({ n, value }) => [n, value]);
    expect(pairs(judgeRecord(result.record).chosen), `seed ${seed}`).toEqual(pairs(endOf(challenge, moves).chosen));
  }
});

test('bots that follow Paxos break no rule, whatever the red army does', () => {
  for (const seed of seedsFrom(1, 1000)) {
    const cast = { generals: seed % 2 === 0 ? 3 : 5, officers: 3, powers: { raid: 2, copy: 2, cut: 1 } };
    const challenge = { plan: PAXOS, cast, goal: { kind: 'split' } } as const;
    expect(
      judgeRecord(recordOf(challenge, randomMoves(challenge, seed, 60), 'game')).violations,
      `seed ${seed}`,
    ).toEqual([]);
  }
});

describe('a link', () => {
  test('gives back its position', () => {
    for (const seed of seedsFrom(1, 500)) {
      const sandbox = sandboxOf(seed);
      const moves = randomMoves(challengeOf(sandbox), seed, seed % 20);
      expect(read(String(new URLSearchParams(queryOf(sandbox, moves))))).toEqual({ sandbox, moves, isWhole: true });
    }
  });

  test('without a query is Paxos', () => {
    expect(read('')).toEqual({ sandbox: DEFAULT_SANDBOX, moves: [], isWhole: true });
  });

  test.each([
    'off=promise.nonsense',
    'off=constructor',
    'generals=4',
    'officers=1e9',
    'moves=d11',
    'moves=s10.s10',
    'moves=s1',
  ])('says that it is damaged: %s', (query) => {
    expect(read(query).isWhole).toBe(false);
  });

  test('that is cut short keeps what it can', () => {
    expect(read('off=promise&moves=s10.d11.d')).toMatchObject({ sandbox: { off: ['promise'] }, moves: [{}, {}] });
  });
});

test.each(SANDBOX_RULES)(
  'without the rule “%s”, the shortest break has a move that Paxos would have answered differently',
  (rule) => {
    const challenge = challengeOf({ ...DEFAULT_SANDBOX, off: [rule] });
    const win = shortestWin(challenge);
    const sound = underPaxos(challenge, win);
    expect(sound?.positions.at(-1)?.last?.move).toEqual(win[(sound?.positions.length ?? 0) - 2]);
    expect(sound?.positions.length).toBeGreaterThan(1);
  },
);
