import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { afterEach, expect, test } from 'vitest';
import CountsBox from '../../../../client/class/rooms/CountsBox.svelte';
import { newPlan } from '../../../../shared/class/model/plan.ts';
import { NO_CLASS } from '../../../../shared/class/model/state.ts';
import { deskView, fakeModel } from '../../support/dashboard.ts';
import { countingAt } from '../../../../shared/class/steps/table.ts';

afterEach(cleanup);

test.each([
  [{}, 0, 'The exit ticket counts for those who finish it', true],
  [{}, 60_000, 'The exit ticket counts', true],
  [{ ticket: true }, 0, 'The exit ticket counts', true],
  [{ ticket: false }, 60_000, 'The exit ticket counts', false],
])('with %j after %i ms, a ticket’s box is empty only if it marks nobody', async (decided, now, name, checked) => {
  const state = {
    ...NO_CLASS,
    students: new Map([['s1', {}]]),
    plan: { ...newPlan([{ kind: 'ticket', minutes: 5 }]), since: 0 },
    term: { ...NO_CLASS.term, counted: { 1: decided } },
  };
  const { model, taught } = fakeModel(deskView());
  render(CountsBox, { model, counting: countingAt(state, now) });
  await fireEvent.click(screen.getByRole('checkbox', { name, checked }));
  expect(taught).toEqual([{ type: 'count-activity', activity: 'ticket', on: !checked }]);
});

test('the wrap-up says that a short ticket counts only for its finishers, and offers to count it for everyone', async () => {
  const { model, taught } = fakeModel(deskView());
  const counting = { activity: 'ticket', counts: false, countsIn: null, marksFinishers: true, isPast: true };
  render(CountsBox, { model, counting });
  screen.getByText(/^It was open for under 45 s/);
  for (const name of ['Count it for everyone', /^Yes/]) await fireEvent.click(screen.getByRole('button', { name }));
  expect(taught).toEqual([{ type: 'count-activity', activity: 'ticket', on: true }]);
});
