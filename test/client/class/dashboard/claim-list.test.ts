import { cleanup, fireEvent, render, screen, within } from '../../support/render.ts';
import { afterEach, expect, test } from 'vitest';
import DashboardNotices from '../../../../client/class/dashboard/students/DashboardNotices.svelte';
import { deskView, fakeModel, student } from '../../support/dashboard.ts';

afterEach(cleanup);

test('one press lets somebody back in to their place, another turns them down; the desk says whether it is open', async () => {
  const students = [student('s1', 'Ann'), student('s2', 'Bob', null, { is: 'away', awayFor: 70 })];
  const claims = [
    { claim: 4, student: 's1', since: 3 },
    { claim: 7, student: 's2', since: 0 },
  ];
  const view = deskView({ students, claims });
  const { model, request } = fakeModel(view);
  render(DashboardNotices, { view, model });
  const [ann, bob] = screen.getAllByText(/is asking to rejoin/).map((words) => words.closest('p'));
  if (!ann || !bob) throw new Error('nobody waits');
  expect(ann.textContent).toMatch(/Ann.*Someone is already connected under this name/s);
  expect(bob.textContent).toMatch(/Bob.*No one is connected under this name/s);
  await fireEvent.click(within(bob).getByRole('button', { name: 'Let them in' }));
  await fireEvent.click(within(ann).getByRole('button', { name: 'Decline' }));
  expect(request.mock.calls).toEqual([
    ['answerClaim', { claim: 7, admit: true }],
    ['answerClaim', { claim: 4, admit: false }],
  ]);
});

test('where nobody waits there is nothing', () => {
  const view = deskView();
  render(DashboardNotices, { view, model: fakeModel(view).model });
  expect(screen.queryByRole('button')).toBeNull();
});
