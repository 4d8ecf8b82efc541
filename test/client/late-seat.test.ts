import { cleanup, render, screen } from '@testing-library/svelte';
import { afterEach, expect, test } from 'vitest';
import SeatingControls from '../../client/dashboard/seats/SeatingControls.svelte';
import type { AskView } from '../../shared/wire/class-view.ts';
import { deskView, fakeModel } from './support/dashboard.ts';

afterEach(cleanup);

const ASK: AskView = {
  ...{ ask: 1, rooms: [], on: true, closed: false, shown: false },
  ...{ truths: {}, asked: [], guesses: [] },
};
const LATER = 'You can seat them after the question.';

test.each([
  ['during a question the page says when', [ASK]],
  ['else at once', []],
])('who comes late gets a seat: %s', (_, asks) => {
  const view = deskView({ rooms: [], asks });
  const { model } = fakeModel(view);
  render(SeatingControls, { model, view });
  const seat = screen.getByRole('button', { name: 'Seat waiting students (1)' });
  expect(seat.getAttribute('aria-disabled')).toBe(String(asks.length > 0));
  expect(screen.queryAllByText(LATER)).toHaveLength(asks.length);
});
