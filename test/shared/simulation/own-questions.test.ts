import { expect, test } from 'vitest';
import { keyOwnQuestion, withoutKey } from '#shared/class/base/questions.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { optionFor } from '#shared/simulation/habits.ts';

test('simulated students spread over the options of an instructor’s question, and have a favourite', () => {
  const question = withoutKey(
    keyOwnQuestion(paxos.outline, { text: 'Why?', options: ['Luck', 'A majority', 'Speed'], answer: 0 }),
  );
  const dice = new Dice('own');
  const picks = Array.from({ length: 100 }, () => optionFor([paxos], 'correct', question, dice));
  expect(new Set(picks)).toEqual(new Set(['a', 'b', 'c']));
  expect(picks.filter((id) => id === 'b').length).toBeGreaterThan(60);
});
