import { expect, test } from 'vitest';
import Board from '#client/ui/board/Board.svelte';
import { render } from '../../support/render.ts';

test('a letter carries the offset to its sender’s gate, where its animation starts', () => {
  const letters = [{ key: 'one', from: 'P1', to: 'A1', progress: 0.5 }];
  const { style } = render(Board, { far: ['A1', 'A2'], near: ['P1'], letters }).container.querySelector('.letter');
  const offsets = ['--from-x', '--from-y'].map((name) => Number.parseFloat(style.getPropertyValue(name)));
  expect(offsets.map(Math.sign)).toEqual([1, 1]);
});
