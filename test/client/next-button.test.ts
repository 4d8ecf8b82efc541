import { cleanup, fireEvent, render, screen } from '@testing-library/svelte';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import NextButton from '../../client/dashboard/plan/NextButton.svelte';
import type { DeskDiscussion, DiscussionStage } from '../../shared/class/discussion.ts';
import { generateQuestion } from '../../shared/paxos/questions/generate.ts';
import type { DeskView } from '../../shared/wire/class-view.ts';
import { deskView, fakeModel, ROOM } from './support/dashboard.ts';
import { FIRST_STEP } from './support/plan.ts';
import { studentDiscussion } from './support/classes.ts';

beforeEach(() => vi.useFakeTimers());
afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

const QUESTION = generateQuestion('knowing', 'seed');
const STEPS = (['missions', 'discuss', 'end'] as const).map((kind) => ({ kind, minutes: null }));

function discussing(stage: DiscussionStage, rest: Partial<DeskDiscussion> = {}): Partial<DeskView> {
  const discussion = { ...studentDiscussion(QUESTION, { stage }), voted: { first: 0, second: 0 }, ...rest };
  return { plan: { ...FIRST_STEP, steps: STEPS, at: 1 }, discussion };
}

function button(at: number, rest: Partial<DeskView> = {}, phase = 'playing') {
  const view = deskView({ plan: { ...FIRST_STEP, at }, ...rest });
  const { model, taught } = fakeModel(view);
  Object.assign(model, { rooms: new Map([[ROOM, { view: { phase, game: null }, ends: null }]]) });
  const props = { model, view, onnext: vi.fn(), onresults: vi.fn() };
  return { ...render(NextButton, props), props, taught };
}
const ENDS = /Ends the game/;

test('what ends the game says so, waits for five seconds, and can be taken back until then', async () => {
  const { taught } = button(2);
  const next = screen.getByRole('button', { name: /Start debrief/ });
  expect(next.textContent).toMatch(ENDS);
  await fireEvent.click(next);
  await vi.advanceTimersByTimeAsync(4000);
  await fireEvent.click(screen.getByRole('button', { name: 'Undo' }));
  await vi.advanceTimersByTimeAsync(9000);
  expect(taught).toEqual([]);
  await fireEvent.click(next);
  await vi.advanceTimersByTimeAsync(5000);
  // The stored plan's question step is passed over.
  expect(taught).toEqual([{ type: 'step', from: 2, to: 4 }]);
});

test('nothing is ended by a press that something else has made idle', async () => {
  const { taught, props, rerender } = button(2);
  await fireEvent.click(screen.getByRole('button', { name: /Start debrief/ }));
  await rerender({ ...props, view: { ...props.view, plan: { ...FIRST_STEP, at: 4 } } });
  await vi.advanceTimersByTimeAsync(9000);
  expect(taught).toEqual([]);
});

test('a game that is over is not ended again', async () => {
  const { taught } = button(3, {}, 'over');
  const next = screen.getByRole('button', { name: /Start debrief/ });
  expect(next.textContent).not.toMatch(ENDS);
  await fireEvent.click(next);
  expect(taught).toEqual([{ type: 'step', from: 3, to: 4 }]);
});

test.each([
  ['first-vote', /Talk it over/, 'talk'],
  ['talk', /Vote again/, 'second-vote'],
  ['second-vote', /Reveal the answer/, 'revealed'],
] as const)('in a discussion, it leads on from %s', async (from, name, stage) => {
  const { taught } = button(1, discussing(from), 'over');
  await fireEvent.click(screen.getByRole('button', { name }));
  expect(taught).toEqual([{ type: 'advance-discussion', discussion: 1, stage }]);
});

test('after the answer it presents the moment, unless that game has been deleted', async () => {
  const origin = { session: 'a', seq: 7, at: 900, seat: 'P1', what: 'broken', rule: 'O1', similar: false } as const;
  const revealed = discussing('revealed', { outcome: { question: QUESTION, first: {}, second: {}, origin } });
  const played = [{ round: 1, room: ROOM, session: 'a', at: null, lesson: null, gone: false }];
  const { taught, props, rerender } = button(1, { ...revealed, played }, 'over');
  const begin = vi.fn();
  Object.assign(props.model.debrief, { begin });
  await fireEvent.click(screen.getByRole('button', { name: /Show the replay/ }));
  expect(begin).toHaveBeenCalledExactlyOnceWith({ session: 'a', seq: 7, at: 900, eyes: 'all' });
  await rerender({ ...props, view: { ...props.view, played: [] } });
  await fireEvent.click(screen.getByRole('button', { name: /Wrap up/ }));
  expect(taught).toEqual([{ type: 'step', from: 1, to: 2 }]);
});
