import { describe, expect, test } from 'vitest';
import { startIn } from '#shared/learning/puzzles/part.ts';
import { runSearch, searchForWin } from '#shared/learning/puzzles/search.ts';
import { RAFT } from '#shared/protocols/raft/design.ts';
import { puzzles as model, CORE_PUZZLE_IDS } from '#shared/protocols/raft/puzzles.ts';

const FEWEST = {
  'two-leaders': 6,
  'march-at-once': 4,
  'old-leader': 4,
  patchwork: 4,
  'empty-handed': 4,
  'longest-log': 3,
  'late-copy': 5,
  'figure-8': 5,
  'forgotten-vote': 5,
  'cleared-vote': 5,
  'late-vote': 6,
  'unsaved-log': 5,
  'blind-march': 3,
};
const solve = (challenge) => runSearch(searchForWin(model, challenge));

describe.each(Object.entries(FEWEST))('%s', (id, fewest) => {
  const puzzle = model.puzzle(id);
  const { right, repairs } = puzzle.flaw;
  const sound = model.repaired(puzzle, right);

  test(`the shortest successful attack has ${fewest} moves`, () => {
    expect(solve(puzzle).moves).toHaveLength(fewest);
  });

  test('the right repair cannot be broken, and gives the next puzzle’s plan, or Raft itself', () => {
    expect(solve(sound).kind).toBe('none');
    const next = CORE_PUZZLE_IDS.includes(id) && CORE_PUZZLE_IDS[CORE_PUZZLE_IDS.indexOf(id) + 1];
    expect(sound.plan).toEqual(next ? model.puzzle(next).plan : RAFT);
  });

  test('the right repair stops the attack, and all generals who are not cut off then apply the same entries', () => {
    const { isBroken, turnsAt, positions } = model.rematch(puzzle, [...puzzle.start, ...solve(puzzle).moves], sound);
    expect(isBroken).toBe(false);
    expect(turnsAt).toBeGreaterThan(puzzle.start.length);
    const routes = positions
      .at(-1)
      .generals.flatMap(({ route }, general) => (general === puzzle.cutOff ? [] : [route]));
    expect(routes[0]).not.toEqual([]);
    for (const route of routes) expect(route).toEqual(routes[0]);
  });

  test.each(repairs.filter((repair) => repair !== right))(
    'the wrong repair %s can be broken from the same starting position',
    (repair) => {
      const challenge = model.repaired(puzzle, repair);
      expect(startIn(model, challenge).generals).toEqual(startIn(model, puzzle).generals);
      expect(solve(challenge).kind).toBe('win');
    },
  );
});
