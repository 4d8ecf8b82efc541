import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { afterEach, expect, test } from 'vitest';
import WhatCounts from '#client/class/meetings/rooms/WhatCounts.svelte';
import { dashboardView, fakeModel } from '../../support/dashboard.ts';

afterEach(cleanup);

function ask(...countables) {
  const view = { ...dashboardView(), countables: countables.map((one) => Object.assign({ countsIn: null }, one)) };
  const { model, taught } = fakeModel(view);
  render(WhatCounts, { model: { ...model, seenAt: 0 }, view });
  return taught;
}

test.each([
  [{ counts: false, marksFinishers: true }, 'Exit ticket · only for those who finish it', true],
  [{ counts: false, marksFinishers: true, countsIn: 0 }, 'Exit ticket', true],
  [{ counts: true }, 'Exit ticket', true],
  [{ counts: false }, 'Exit ticket', false],
])(
  'with %j, an exit ticket’s checkbox is unticked only if the ticket counts for nobody',
  async (counting, name, checked) => {
    const taught = ask({ kind: 'ticket', activity: 'ticket', ...counting });
    await fireEvent.click(screen.getByRole('checkbox', { name, checked }));
    expect(taught).toEqual([{ type: 'count-activity', activity: 'ticket', on: !checked }]);
  },
);

test('nights and single games share one checkbox', async () => {
  const taught = ask({ kind: 'game', activity: 'game', at: null, counts: true });
  await fireEvent.click(screen.getByRole('checkbox', { name: /^Nights and single games/, checked: true }));
  expect(taught).toEqual([{ type: 'count-activity', activity: 'game', on: false }]);
});

test('two game steps get distinct labels, and an exit ticket graded only for finishers can be set to count for all', async () => {
  const taught = ask(
    { kind: 'play', activity: 'play a', counts: true },
    { kind: 'play', activity: 'play b', counts: false },
    { kind: 'ticket', activity: 'ticket', counts: false, marksFinishers: true },
  );
  await fireEvent.click(screen.getByRole('checkbox', { name: 'Playing in a room, part 2', checked: false }));
  for (const name of ['Count it for everyone', /^Yes/]) await fireEvent.click(screen.getByRole('button', { name }));
  expect(taught).toMatchObject([
    { activity: 'play b', on: true },
    { activity: 'ticket', on: true },
  ]);
});
