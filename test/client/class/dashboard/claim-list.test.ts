import { cleanup, fireEvent, render, screen, within } from '../../support/render.ts';
import { afterEach, expect, test } from 'vitest';
import DashboardNotices from '#client/class/dashboard/students/DashboardNotices.svelte';
import { deskView, fakeModel } from '../../support/dashboard.ts';
import { bookOf, homework, row } from '../../support/gradebook.ts';

afterEach(cleanup);

const NAMES = ['Ann', 'Bob', 'Cem'];
const mark = (understanding) => ({ understanding, participation: 100 });

/** Opens the list. Each student's first device has 40, and the second 90. */
async function compare(claims, rest = {}) {
  const view = deskView({
    claims: claims.map((claim, i) => ({ claim: i + 1, student: `s${i + 1}`, record: `r${i + 1}`, ...claim })),
    ...rest,
  });
  const rows = NAMES.map((name, i) =>
    row(name, { record: `r${i + 1}`, marks: [mark(40)], waiting: [{ claim: i + 1, name, marks: [mark(90)] }] }),
  );
  const { model, request } = fakeModel(view);
  request.mockResolvedValue({ ok: true, gradebook: bookOf(rows, [homework(1)]) });
  render(DashboardNotices, { view, model });
  await fireEvent.click(screen.getByRole('button', { name: 'Compare them' }));
  const card = within(await screen.findByRole('group', { name: 'Ann' }));
  return { card, sent: () => request.mock.calls.filter(([name]) => name !== 'gradebook' && name !== 'records') };
}

const REPEATED = { doubt: 'repeated', repeated: ['homework_1'] };

test.each([
  ['Same student', {}, { admit: true }],
  ['Two students: the first is Ann', {}, { admit: false }],
  ['Two students: the second is Ann', {}, { admit: true, instead: 'device' }],
  ['Same student: count the first try', REPEATED, { admit: true }],
  ['Same student: count the second try', REPEATED, { admit: true, instead: 'work' }],
  ['Count the first try', { ...REPEATED, joined: true }, { admit: false }],
  ['Count the second try', { ...REPEATED, joined: true }, { admit: true }],
])('two devices’ marks stand side by side, and “%s” settles them in one press', async (name, claim, verdict) => {
  const { card, sent } = await compare([claim]);
  expect(card.getAllByRole('cell').map(({ textContent }) => textContent)).toEqual(['40', '90']);
  await fireEvent.click(card.getByRole('button', { name }));
  expect(sent()).toEqual([['answerClaim', { claim: 1, ...verdict }]]);
});

test('a first device that has shown proof can’t be called an impostor’s', async () => {
  const { card } = await compare([{ doubt: 'personal', proven: true }]);
  expect(card.getAllByRole('button').map(({ textContent }) => textContent.trim())).toEqual([
    'Same student',
    'Two students: the first is Ann',
  ]);
});

test('joining the work of a whole list skips the doubtful names', async () => {
  const { sent } = await compare([{}, { doubt: 'contested' }, {}]);
  await fireEvent.click(screen.getByRole('button', { name: 'Join the work of all 2' }));
  expect(sent()).toEqual([['admitClaims', { claims: [1, 3].map((claim) => ({ claim, student: `s${claim}` })) }]]);
});

test('no notice is shown while every name has one device', () => {
  const view = deskView();
  render(DashboardNotices, { view, model: fakeModel(view).model });
  expect(screen.queryByRole('button')).toBeNull();
});
