/** The desk, the wall and the phones of a class say the same, and nothing that is not so. */
import { cleanup, render, screen } from '@testing-library/svelte';
import { afterEach, expect, test } from 'vitest';
import NextButton from '../../client/dashboard/plan/NextButton.svelte';
import WallChoice from '../../client/dashboard/plan/WallChoice.svelte';
import WallEnd from '../../client/steps/end/WallEnd.svelte';
import { startOf } from '../../client/net/debrief-follow.svelte.ts';
import type { AskView } from '../../shared/wire/class-view.ts';
import { deskView, fakeModel, ROOM } from './support/dashboard.ts';
import { FIRST_STEP } from './support/plan.ts';
import { answerOf } from '../support/guesses.ts';

afterEach(cleanup);

const guess = { chosen: null, value: null, open: true, known: [] };
const truth = { chosen: ['06:00'], open: false, known: [] };

test('while a game is shown, the desk says that it is on the wall, and that Next skips it', () => {
  const view = deskView({ plan: { ...FIRST_STEP, at: 4, scene: 'end' } });
  const { model } = fakeModel(view);
  Object.assign(model, { debrief: { cursor: startOf('a'), goesOn: true } });
  render(WallChoice, { model, view });
  render(NextButton, { model, view, onnext: () => undefined, onresults: () => undefined });
  expect(screen.getByText('Your chosen replay')).toBeTruthy();
  expect(screen.getByText('Skips the rest of the debrief.')).toBeTruthy();
});

test('after a game without a lesson, the wall has the rule of the highest number', () => {
  const played = [{ round: 1, room: ROOM, session: 'a', at: null, lesson: null, gone: false }];
  render(WallEnd, { view: deskView({ played }) });
  expect(screen.getByText(/highest number/)).toBeTruthy();
});
