/** A small simulated class, from arrival to homework. `bench -- teaching` measures larger ones. */
import { expect, test } from 'vitest';
import { teachClass } from '../../../tools/bench/support/simulated-class.ts';

test('in a simulated class, a student who understands gets higher marks than one who guesses, relies on help or idles', async () => {
  const students = await teachClass(['correct', 'guesser', 'help-only', 'idle', 'choosing', 'leaves'], 'small', 20);
  const of = (habit: string) => students.find((one) => one.habit === habit);
  expect(of('correct')?.understanding).toBeGreaterThan(80);
  expect(of('leaves')).toMatchObject({ understanding: 60, incomplete: false });
  expect(of('choosing')?.homework).toBeLessThan(of('correct')?.homework ?? 0);
  expect(of('idle')?.understanding).toBe(0);
  for (const habit of ['guesser', 'help-only']) {
    expect(of(habit)?.understanding).toBeLessThan(of('correct')?.understanding ?? 0);
    const standings = Object.values(of(habit)?.standings.afterHomework ?? {});
    expect(standings.map(({ standing }) => standing)).toContain('needs-work');
  }
});

test('the weakest student heads the list of who needs help, and nobody who understands is on it', async () => {
  // The diagnosis reads finished games, and the few battles of a 20-minute agenda give it too few moves.
  const students = await teachClass(['guesser', 'slips', 'choosing', 'correct', 'correct', 'correct'], 'help 1', 50);
  const ranksOf = (habit: string) => students.filter((one) => one.habit === habit).map((one) => one.helpRank);
  expect(ranksOf('guesser')).toMatchObject([{ arrive: -1, battles: 0, ticket: 0 }]);
  expect(new Set(ranksOf('correct').flatMap(Object.values))).toEqual(new Set([-1]));
});
