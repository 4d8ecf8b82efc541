/** What the Meetings tab says about a class that is under way, and where its figures lead. */
import { cleanup, fireEvent, render, screen, within } from '../../support/render.ts';
import { afterEach, expect, test, vi } from 'vitest';
import { setHiddenOnScreen } from '#client/class/base/hidden.svelte.ts';
import { changeIn, protocolTrends } from '#client/class/whole/dashboard/term/concept-trends.ts';
import MeetingsTab from '#client/class/whole/dashboard/term/MeetingsTab.svelte';
import { AGENDAS, withIds } from '#shared/class/meetings/agenda/agenda.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';
import { PAXOS_QUESTIONS } from '../../../support/class-state.ts';
import { agenda } from '../../support/agenda.ts';
import { dashboardView, fakeAddress, fakeModel } from '../../support/dashboard.ts';
import { bookOf, homework, meeting, pair, row } from '../../support/gradebook.ts';

afterEach(() => {
  cleanup();
  setHiddenOnScreen('outcomes', false);
});

const counts = (understood, needWork, tried = 4) => ({ understood, 'needs-work': needWork, 'too-little': 0, tried });
const week = (number, concepts) => ({ meeting: number, students: 4, concepts });
const WEEKS = [
  week(1, { choosing: counts(1, 3), promising: counts(1, 0) }),
  week(2, { choosing: counts(2, 2), promising: counts(4, 0), reporting: counts(2, 1) }),
];
const NEED = { concept: 'choosing', met: 4, needWork: 2, missedBy: [], misconception: 'last-delivered', believers: 2 };
const WEAK = { choosing: { standing: 'needs-work', right: 0, missed: 2, uncleared: 2 } };
const pending = ['homework_1'];
const BOOK = bookOf(
  [
    row('Ann', { section: 'A', marks: [pair(50), pair(90), pair(100)] }),
    row('Bo', { section: 'A', marks: [pair(50), pair(60), pair(10, 50)], pending }),
    row('Cy', { section: 'B', marks: [pair(50), pair(30), null], pending }),
    row('Di', { section: 'B', marks: [pair(50), null, pair(100)] }),
  ],
  [meeting(1), meeting(2), homework(1, { open: true })],
);
const STEPS = withIds(AGENDAS[50]);
const THIRD_WEEK = {
  meeting: 3,
  meetings: [1, 2, 3].map((key) => ({ key, number: key, topic: null, protocol: 'paxos', began: key < 3 ? key : null })),
  agenda: { ...agenda(), steps: STEPS },
  assignments: [{ assignment: 1, meeting: 2, title: 'Week 2', task: PAXOS_QUESTIONS, until: null, open: true }],
  played: ['a', 'b', 'c'].map((session) => ({ session, meeting: 2 })),
};

async function open(rest = {}) {
  const view = dashboardView({ ...THIRD_WEEK, ...rest });
  const { model, request, taught } = fakeModel(view);
  const answers = {
    gradebook: { gradebook: BOOK },
    trend: { weeks: WEEKS, needs: [NEED] },
    gameResults: { meetings: { 2: { agreed: 2, failed: 0, broken: 1 } } },
    standings: { week: 2, standings: { 'r-Bo': WEAK } },
    records: { records: BOOK.rows },
    meeting: { meeting: { protocol: 'paxos', steps: STEPS } },
  };
  request.mockImplementation((name) => Promise.resolve({ ok: true, ...answers[name] }));
  const address = fakeAddress();
  render(MeetingsTab, { model, view, address });
  await screen.findByRole('table', { name: 'Paxos' });
  return { address, taught, request };
}

const press = async (name) => fireEvent.click(await screen.findByRole('button', { name }));
const textOf = (element) => element.textContent.replaceAll(/\s+/g, ' ').trim();

test('the tab asks for three things, however many meetings there have been', async () => {
  const { request } = await open();
  expect(request.mock.calls.map(([name]) => name).toSorted()).toEqual(['gameResults', 'gradebook', 'trend']);
});

test('the concepts that were asked about come with the most need first, and a week without questions says so', async () => {
  await open();
  const table = within(screen.getByRole('table', { name: 'Paxos' }));
  expect(table.getAllByRole('rowheader').map(textOf)).toEqual([
    'Picking the time phase 2a',
    'Reporting prior votes',
    'Promising phase 1b',
  ]);
  const reporting = within(table.getByRole('row', { name: /^Reporting/ }));
  reporting.getByText('not asked');
  reporting.getByRole('img', { name: '2 understood, 1 with too little evidence, 1 needs work' });
});

test('neither more evidence nor a new concept counts as a change', () => {
  const [trend] = protocolTrends(ALL_PROTOCOLS, WEEKS);
  expect(changeIn(trend, null)).toEqual({ since: 1, fewer: [expect.any(String)], more: [] });
});

test('while a meeting is on, the change is measured over the week before it too', () => {
  const [trend] = protocolTrends(ALL_PROTOCOLS, [...WEEKS, { ...WEEKS[1], meeting: 3 }]);
  expect([changeIn(trend, 3), changeIn(trend, null)]).toMatchObject([
    { since: 1, fewer: { length: 1 } },
    { since: 2, fewer: [] },
  ]);
});

test('each protocol has only its own weeks, and the latest protocol comes first', () => {
  const third = week(3, { choosing: counts(2, 2, 0), voting: counts(3, 1) });
  const trends = protocolTrends(ALL_PROTOCOLS, [...WEEKS, third]);
  expect(trends.map(({ protocol, past, latest }) => [protocol.outline.id, past, latest])).toEqual([
    ['raft', [], 3],
    ['paxos', [1], 2],
  ]);
});

test.each([
  ['2 need work', 'choosing'],
  ['1 needs work: Reporting', 'reporting'],
  ['2 haven’t finished homework 1', 'homework_1'],
  ['2 of 4 done', 'homework_1'],
  ['1 missed meeting 2', 'meeting_2'],
  ['3 of 4 came', 'meeting_2'],
])('“%s” leads to those students', async (name, filter) => {
  const { address } = await open();
  await press(name);
  expect(address.showStudents).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ filter }));
});

test('a section’s trend is fetched when it is chosen, and its figures lead to that section’s students', async () => {
  const { address, request } = await open({ sections: ['A', 'B'] });
  const menu = screen.getByRole<HTMLSelectElement>('combobox', { name: 'Section' });
  // Svelte reads the choice with `:checked`, which happy-dom doesn't match on an option.
  vi.spyOn(menu, 'querySelector').mockReturnValue(menu.options[2]);
  await fireEvent.change(menu, { target: { value: 'B' } });
  await press('1 needs work: Reporting');
  expect(request).toHaveBeenCalledWith('trend', { section: 'B' });
  expect(address.showStudents).toHaveBeenCalledExactlyOnceWith({ filter: 'reporting', section: 'B' });
});

test('a meeting’s row has its games, and the exit ticket’s mean without the absentee, which leads to its column', async () => {
  const { address } = await open();
  await screen.findByRole('button', { name: /^2 won\s*1 broke agreement$/ });
  await press(/3 students, mean\s60/);
  expect(address.column).toBe('meeting_2');
});

test('what to reteach has its misconception, and its practice is filed under the latest week', async () => {
  const { taught } = await open();
  screen.getByText('2 seem to believe that the report that arrived last wins.');
  await press('Assign practice');
  await press('Assign');
  expect(taught).toMatchObject([
    { type: 'assign', meeting: 2, practice: [{ concept: 'choosing', records: ['r-Bo'] }] },
  ]);
});

test.each([
  ['the next meeting', {}, 3],
  [
    'the meeting after the one that is on',
    {
      agenda: { ...THIRD_WEEK.agenda, at: 1 },
      meetings: [...THIRD_WEEK.meetings, { key: 'four', number: null, topic: null, protocol: 'paxos', began: null }],
    },
    'four',
  ],
])('one press opens %s with what to reteach', async (_, rest, key) => {
  const { taught } = await open(rest);
  await press(/^Discuss “Picking the time”/);
  expect(taught).toMatchObject([{ type: 'set-steps', meeting: key }]);
  expect(taught[0].steps[1]).toMatchObject({ kind: 'discuss', concept: 'choosing' });
});

const sitting = (number, section, held = true) => ({ meeting: number, section, began: held ? 1 : null, held });
const B_IS_BEHIND = {
  sections: ['A', 'B'],
  sittings: [sitting(1, 'A'), sitting(1, 'B'), sitting(2, 'A'), sitting(3, null, false)],
};

test.each([
  ['the whole class', {}, { meeting: 3, section: null }],
  ['the section that is a meeting behind', B_IS_BEHIND, { meeting: 2, section: 'B' }],
  [
    'an assistant’s own section',
    { ...B_IS_BEHIND, you: { id: 't1', role: 'assistant', sections: ['A'] } },
    { meeting: 3, section: 'A' },
  ],
])('the filled button starts the next meeting of %s', async (_, rest, started) => {
  const { taught } = await open(rest);
  expect([...document.querySelectorAll('.primary')].map(textOf)).toEqual(['Start the meeting']);
  await press('Start the meeting');
  expect(taught).toMatchObject([{ type: 'hold-meeting', ...started }]);
});

test('nobody has missed a meeting that their section has yet to hold', async () => {
  await open(B_IS_BEHIND);
  // Cy sat in with section A.
  await screen.findByRole('button', { name: '3 of 3 came' });
  expect(screen.queryByText(/^missed meeting/)).toBeNull();
});

test('“Hide outcomes” leaves no standing, mark or result, until they are shown again', async () => {
  await open();
  await press('More for this term');
  await press('Hide outcomes');
  expect(document.body.innerHTML).not.toMatch(/Picking the time|need work|mean\b|broke agreement/);
  screen.getByRole('button', { name: '3 games' });
  await fireEvent.click(within(screen.getByRole('region', { name: 'What the class understands' })).getByRole('button'));
  screen.getByRole('table', { name: 'Paxos' });
});
