/** The workshop's tasks, and the words for whatever design a student makes. */
import { beforeEach, expect, test } from 'vitest';
import { highlight } from '../../client/paxos/puzzles/film.ts';
import { sceneOf } from '../../client/paxos/puzzles/scene.ts';
import { linesRun, turnWords } from '../../client/paxos/puzzles/words.ts';
import { planLines } from '../../client/paxos/words/plan.ts';
import { Bench } from '../../client/paxos/workshop/bench.svelte.ts';
import { faultOf } from '../../client/paxos/workshop/faults.ts';
import { choicesIn, TASKS } from '../../client/paxos/workshop/tasks.ts';
import { progress } from '../../client/lessons/progress.svelte.ts';
import { attackOn, LINE_IDS, outageOf, planOf, SANDBOX_CHOICES, TEXTBOOK } from '../../shared/paxos/puzzles/design.ts';
import { legalMoves, moveId, positionsOf } from '../../shared/paxos/puzzles/moves.ts';
import { challengeOf } from '../../shared/paxos/puzzles/sandbox.ts';
import { prngOf } from '../support/prng.ts';
import { randomMoves, solve } from '../support/puzzles.ts';
import { seedsFrom } from '../support/seeds.ts';

beforeEach(() => {
  localStorage.clear();
  progress.clear();
});

/** Null if the design wins. */
function battle(design, down) {
  for (const challenge of [attackOn(design), outageOf(attackOn(design), down)]) {
    const found = solve(challenge);
    if (found.kind !== 'none') return faultOf(design, challenge, found.kind === 'win' ? found.moves : []);
  }
  return null;
}

test('repairing the blamed line after each battle wins the finale on par', () => {
  const { start, down, par } = TASKS.workshop;
  const blamed: string[] = [];
  for (let design = start, fault = battle(design, down); fault?.line; fault = battle(design, down)) {
    blamed.push(fault.line);
    design = { ...design, [fault.line]: TEXTBOOK[fault.line] };
  }
  expect(blamed.toSorted()).toEqual(['ask', 'numbers', 'raise', 'value']);
  expect(blamed).toHaveLength(par - 1);
});

test.each(['one-acceptance', 'never-raise', 'trust-first'] as const)(
  '%s starts broken, and its hint leads to a win',
  (id) => {
    const { start, down, lock } = TASKS[id];
    const remedy = lock?.remedy ?? 'ask';
    expect(battle(start, down)?.line).toBe(lock?.line);
    expect(choicesIn(TASKS[id])[remedy]?.some((choice) => battle({ ...start, [remedy]: choice }, down) === null)).toBe(
      true,
    );
  },
);

test('every choice reads differently, and every defeat by one changed line has a reason', () => {
  for (const [line, choices] of Object.entries(SANDBOX_CHOICES)) {
    const designs = choices.map((choice) => ({ ...TEXTBOOK, [line]: choice }));
    const texts = designs.map((design) => planLines(planOf(design)).find(({ id }) => id === LINE_IDS[line])?.text);
    expect(new Set(texts.filter(Boolean)).size).toBe(choices.length);
    for (const design of designs.slice(1).filter(({ accept }) => accept !== 'exactly')) {
      expect(battle(design, 1)).toEqual({ line, words: expect.stringMatching(/\.$/) });
    }
  }
});

test('under any design, every move is told and every legal move is on the board', () => {
  for (const seed of seedsFrom(1, 1000)) {
    const random = prngOf(seed);
    const lines = Object.entries(SANDBOX_CHOICES).map(([line, choices]) => [line, random.pickFrom(choices)]);
    const attack = challengeOf({ design: Object.fromEntries(lines), generals: 3, officers: 2 });
    const ids = planLines(attack.plan).map(({ id }) => id);
    const positions = positionsOf(attack, randomMoves(attack, seed, 20));
    for (const [index, position] of [...positions.entries()].slice(1)) {
      const game = positions.slice(0, index + 1);
      expect(`${turnWords(attack, game)} ${highlight(attack, game) ?? ''}`, `seed ${seed}`).not.toMatch(
        /undefined|null|NaN|(eneral|fficer) 0/,
      );
      if (ids.includes('number')) expect(ids, `seed ${seed}`).toContain(linesRun(attack.plan, position.last).at(-1));
      const { generals, officers, campOf, stops } = sceneOf(attack, game);
      const offered = [
        ...[...generals, ...officers].map(campOf).flatMap(({ start, powers = [] }) => [start, ...powers]),
        ...stops.flatMap(({ letter, straggler, power }) => [letter, straggler, letter ? undefined : power]),
      ].map((action) => action?.id);
      expect(offered, `seed ${seed}`).toEqual(expect.arrayContaining(legalMoves(attack, position).map(moveId)));
    }
  }
});

test('a reload keeps the design, the battles and the hint, and damaged storage starts afresh', () => {
  const bench = new Bench('never-raise', TASKS['never-raise']);
  bench.face();
  bench.face();
  bench.design = { ...bench.design, accept: 'exactly' };
  bench.isAided = true;
  bench.save();
  const again = new Bench('never-raise', TASKS['never-raise']);
  expect([again.design, again.battles, again.stars.unaided, again.seed]).toEqual([bench.design, 1, false, bench.seed]);

  for (const stored of ['x', '1 1 - raise=maybe', '1 1 - ask=3']) {
    localStorage.setItem('workshop:never-raise', stored);
    expect(new Bench('never-raise', TASKS['never-raise']).design).toEqual(TASKS['never-raise'].start);
  }
});
