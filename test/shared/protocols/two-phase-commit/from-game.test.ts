/** The questions that a class's own game of two-phase commit gives. */
import { expect, test } from 'vitest';
import { questionBeforeMove } from '#shared/protocols/two-phase-commit/questions/from-game.ts';
import { playScene } from './scene.ts';

const VOTED = 'armies 2; P1 prepare -> A1 A2; deliver prepare; A1 A2 answer prepare with [prepared] yes; deliver yes';

function askOfficer(moves) {
  const { header, events } = playScene(moves.replaceAll(';', '\n')).record;
  return questionBeforeMove(header, events, 'P1', 'seed');
}

test('the officer is asked what to decide, unless a general has voted both ways', () => {
  expect(askOfficer(VOTED)).toMatchObject({ concept: 'unanimity' });
  expect(askOfficer(`${VOTED}; A1 answers prepare with [aborted] no ! T3 unsafe; deliver no`)).toBeNull();
});
