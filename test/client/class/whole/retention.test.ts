import { cleanup, fireEvent, render, screen, waitFor } from '../../support/render.ts';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import Retention from '#client/class/whole/dashboard/settings/Retention.svelte';
import { dashboardView, fakeModel } from '../../support/dashboard.ts';
import { KEEPING } from '../../support/retention.ts';

afterEach(cleanup);

function open(keeping = KEEPING) {
  const view = dashboardView({ keeping });
  const { model, taught } = fakeModel(view);
  render(Retention, { model, view });
  return taught;
}

const choose = (label: string) => fireEvent.click(screen.getByLabelText(label));

test('by default, the setting says that the class and its games are kept', () => {
  open();
  expect(screen.getByText('This class and its marks are kept until you delete it.')).toBeTruthy();
  expect(screen.getByRole('radio', { checked: true }).labels[0].textContent).toMatch(/As long as the class/);
});

test('where the operator has set periods, the setting gives the day of deletion and offers no longer period', () => {
  vi.setSystemTime('2027-01-05T12:00');
  onTestFinished(() => vi.useRealTimers());
  open({ ...KEEPING, over: 20, byItself: 20, most: 20, whole: 100 });
  expect(screen.getByText(/^This class is deleted.* after 100 days without use.*April 14, 2027/)).toBeTruthy();
  expect(screen.getAllByRole('radio').map(({ labels }) => labels[0].textContent.trim())).toEqual([
    '20 days (the server’s limit)',
    '7 days',
  ]);
});

test('choosing a period for games says what will be deleted, and applies only after a confirmation', async () => {
  const taught = open();
  await choose('7 days');
  expect(screen.getByText(/^Games that are more than 7 days old will be permanently deleted/)).toBeTruthy();
  expect(taught).toEqual([]);
  await fireEvent.click(screen.getByRole('button', { name: 'Keep games for 7 days' }));
  expect(taught).toEqual([{ type: 'keep', days: 7 }]);
  await waitFor(() => expect(screen.queryByRole('button', { name: /^Keep games for/ })).toBeNull());
});
