/** The desk, the wall and the phones of a class say the same, and nothing that is not so. */
import { cleanup, render, screen } from './support/render.ts';
import { afterEach, expect, test } from 'vitest';
import WallEnd from '../../client/steps/end/WallEnd.svelte';
import { deskView, ROOM } from './support/dashboard.ts';

afterEach(cleanup);

test('after a game without a lesson, the wall has the rule of the highest number', () => {
  const played = [{ round: 1, room: ROOM, session: 'a', at: null, lesson: null, gone: false }];
  render(WallEnd, { view: deskView({ played }) });
  expect(screen.getByText(/highest number/)).toBeTruthy();
});
