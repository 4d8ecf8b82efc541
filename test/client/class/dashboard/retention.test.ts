import { cleanup, fireEvent, render, screen, waitFor } from '../../support/render.ts';
import { afterEach, expect, test } from 'vitest';
import Retention from '../../../../client/class/dashboard/settings/Retention.svelte';
import { deskView, fakeModel } from '../../support/dashboard.ts';
import { KEEPING } from '../../support/retention.ts';

afterEach(cleanup);

function open(keeping = KEEPING) {
  const view = deskView({ keeping });
  const { model, taught } = fakeModel(view);
  render(Retention, { model, view });
  return taught;
}

const choose = (label: string) => fireEvent.click(screen.getByLabelText(label));

test('the setting says when games are deleted, and offers no period beyond the server’s limit', () => {
  open({ ...KEEPING, most: 100 });
  expect(screen.getByText(/^A finished game is deleted 30 days after it ends/)).toBeTruthy();
  expect(screen.getByText('An unfinished game is deleted after 7 days without a move.')).toBeTruthy();
  expect(screen.queryByLabelText('365 days')).toBeNull();
  expect(screen.queryByRole('button', { name: /^Store games for/ })).toBeNull();
});

test('choosing another retention period previews what will be deleted, and applies only after a confirmation', async () => {
  const taught = open();
  await choose('90 days');
  expect(screen.getByText(/^Nothing has changed yet/)).toBeTruthy();
  expect(screen.getByText(/^A finished game is deleted 90 days after it ends/)).toBeTruthy();
  expect(screen.queryByText(/within an hour/)).toBeNull();
  await choose('7 days');
  expect(
    screen.getByText(/^Games that are already more than 7 days old will be permanently deleted within an hour/),
  ).toBeTruthy();
  expect(taught).toEqual([]);
  await fireEvent.click(screen.getByRole('button', { name: 'Store games for 7 days' }));
  expect(taught).toEqual([{ type: 'keep', days: 7 }]);
  await waitFor(() => expect(screen.queryByRole('button', { name: /^Store games for/ })).toBeNull());
});
