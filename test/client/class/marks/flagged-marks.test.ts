/** What the dashboard asks about students' devices. */
import { cleanup, fireEvent, render, screen, within } from '../../support/render.ts';
import { afterEach, expect, test } from 'vitest';
import DashboardNotices from '#client/class/whole/dashboard/DashboardNotices.svelte';
import { refused } from '#shared/wire/refusal.ts';
import { dashboardView, fakeModel } from '../../support/dashboard.ts';
import { bookOf, homework, row } from '../../support/gradebook.ts';

afterEach(cleanup);

const CELL = { record: 'r1', column: 'homework_1' };
const mark = (understanding) => ({ understanding, participation: 100 });
const FIRST = { who: 'p1', trust: 'known', done: 5, size: 5, marks: mark(40), counts: true };
const SECOND = { who: 'p2', trust: 'unknown', done: 4, size: 5, marks: mark(90) };

const press = async (name) => fireEvent.click(await screen.findByRole('button', { name }));

function notices(fields) {
  const view = dashboardView(fields);
  const { model, request } = fakeModel(view);
  const { rerender } = render(DashboardNotices, { view, model });
  const commands = () => request.mock.calls.flatMap(([, { command }]) => command ?? []);
  return { request, commands, show: (more) => rerender({ view: { ...view, ...more } }) };
}

/** Opens the list of flagged marks, which has Ann's homework. */
async function review(entries) {
  const shown = notices({ flagged: [CELL] });
  const ann = row('Ann', {
    record: 'r1',
    key: undefined,
    marks: [mark(40)],
    conflicts: { homework_1: { flagged: true, entries } },
  });
  const devices = entries.map(({ who, trust }) => ({ who, pseudonyms: [who], trust, work: ['homework_1'] }));
  const records = [{ ...ann, devices }];
  shown.request.mockResolvedValue({ ok: true, gradebook: bookOf([ann], [homework(1)]), records });
  await press('Review');
  const card = within(await screen.findByRole('region', { name: /^Ann/ }));
  return { ...shown, tries: card.getAllByRole('listitem').map(({ textContent }) => textContent) };
}

test('each try shows how far it got, its mark and its device, and one of them counts', async () => {
  const { tries } = await review([FIRST, SECOND]);
  expect(tries).toEqual([
    expect.stringMatching(/5 of 5 done.*Understanding 40.*Counts.*First to use/s),
    expect.stringMatching(/^(?!.*Counts).*4 of 5 done.*90.*Later device/s),
  ]);
});

test.each([
  ['Keep this try', [FIRST, SECOND], { seen: ['p1', 'p2'], counts: 'p1' }],
  ['Count this try instead', [FIRST, SECOND], { seen: ['p1', 'p2'], counts: 'p2' }],
  ['Leave it as it is', [{ ...SECOND, doubt: 'namesake' }], { seen: ['p2'] }],
])('“%s” settles a flagged mark in one press', async (name, entries, settlement) => {
  const { commands } = await review(entries);
  await press(name);
  expect(commands()).toEqual([{ type: 'settle', ...CELL, ...settlement }]);
});

test('a choice is refused visibly if another try has come meanwhile', async () => {
  const { request } = await review([FIRST, SECOND]);
  request.mockResolvedValueOnce(refused('changed-meanwhile'));
  await press('Keep this try');
  expect((await screen.findByRole('alert')).textContent).toMatch(/changed/);
});

test('the only device of a student who isn’t on the roster can’t be taken away', async () => {
  await review([{ ...FIRST, doubt: 'namesake' }]);
  await press('Not Ann’s…');
  await screen.findByText(/This is the student’s only device/);
  expect(screen.queryByRole('button', { name: 'Delete its work' })).toBeNull();
});

test('a closed notice returns only when another mark is flagged', async () => {
  const { show } = notices({ flagged: [CELL] });
  await fireEvent.click(screen.getAllByRole('button').at(-1));
  await show({ flagged: [{ ...CELL }] });
  expect(screen.queryByRole('button')).toBeNull();
  await show({
    flagged: [
      { ...CELL, name: 'Ann' },
      { ...CELL, record: 'r2', name: 'Bo' },
    ],
  });
  expect(screen.getByText('More than one device has worked under the names Ann and Bo.')).toBeTruthy();
});

test('an assistant who may not change marks isn’t asked about flags, and lets in everybody who waits', async () => {
  const lockedOut = ['s7', 's8'].map((student) => ({ student, name: 'Ann', record: `r${student}` }));
  const { commands } = notices({ flagged: [CELL], lockedOut, you: { id: 'c1', role: 'assistant', sections: null } });
  expect(screen.queryByRole('button', { name: 'Review' })).toBeNull();
  await press('Let in');
  expect(commands()).toEqual([{ type: 'let-in', students: ['s7', 's8'] }]);
});
