import { cleanup, fireEvent, render, screen, within } from '../../support/render.ts';
import { afterEach, expect, test } from 'vitest';
import DashboardNotices from '../../../../client/class/dashboard/students/DashboardNotices.svelte';
import { deskView, fakeModel, student } from '../../support/dashboard.ts';

afterEach(cleanup);

const students = ['Ann', 'Bob', 'Cem', 'Dan'].map((name, i) => student(`s${i + 1}`, name));

function dashboardWith(claims) {
  const view = deskView({ students, claims });
  const { model, request } = fakeModel(view);
  render(DashboardNotices, { view, model });
  return request;
}

test.each([
  [undefined, /Ann is asking to rejoin. No one is connected under this name/],
  ['connected', /Ann is asking to rejoin. Someone is already connected under this name/],
  ['contested', /Ann is asking to rejoin. Conflict: two devices/],
])(
  'a single request to rejoin is answered with one press, and shows any reason to doubt it: %s',
  async (doubt, words) => {
    const request = dashboardWith([{ claim: 4, student: 's1', since: 3, doubt }]);
    const notice = screen.getByText(words).closest('p');
    await fireEvent.click(within(notice).getByRole('button', { name: 'Let them in' }));
    await fireEvent.click(within(notice).getByRole('button', { name: 'Decline' }));
    expect(request.mock.calls).toEqual([
      ['answerClaim', { claim: 4, admit: true }],
      ['answerClaim', { claim: 4, admit: false }],
    ]);
  },
);

test('several requests to rejoin are listed together, and “Let all in” skips the doubtful ones', async () => {
  const doubts = [undefined, 'contested', undefined, 'personal'];
  const request = dashboardWith(doubts.map((doubt, i) => ({ claim: i + 1, student: `s${i + 1}`, since: 0, doubt })));
  expect(screen.getAllByRole('button')).toHaveLength(1);
  await fireEvent.click(screen.getByRole('button', { name: 'See who' }));
  await fireEvent.click(screen.getByRole('button', { name: 'Let all 2 in' }));
  const conflict = within(screen.getByRole('region', { name: /^Conflict/ }));
  expect(conflict.getByRole('listitem').textContent).toContain('Bob');
  await fireEvent.click(conflict.getByRole('button', { name: 'Decline' }));
  const claims = [1, 3].map((claim) => ({ claim, student: `s${claim}` }));
  expect(request.mock.calls).toEqual([
    ['admitClaims', { claims }],
    ['answerClaim', { claim: 2, admit: false }],
  ]);
});

test('no button is shown when nobody has asked to rejoin', () => {
  const view = deskView();
  render(DashboardNotices, { view, model: fakeModel(view).model });
  expect(screen.queryByRole('button')).toBeNull();
});
