/** The table of students in a running meeting, and what the next meeting's page makes of the last. */
import { cleanup, fireEvent, render, screen, within } from '../../support/render.ts';
import { afterEach, expect, test } from 'vitest';
import LastMeeting from '#client/class/marks/standings/LastMeeting.svelte';
import { setHiddenOnScreen } from '#client/class/base/hidden.svelte.ts';
import MeetingStudents from '#client/class/marks/students/MeetingStudents.svelte';
import { runningMistakes } from '#client/class/meetings/rooms/people.ts';
import { AGENDAS, BATTLE_AGENDAS, minutesOf, withIds } from '#shared/class/meetings/agenda/agenda.ts';
import { agenda } from '../../support/agenda.ts';
import { dashboardView, fakeModel } from '../../support/dashboard.ts';
import { paxos } from '../../support/class-protocols.ts';
import { withOpeningDiscussions } from '#client/class/marks/standings/opening-discussions.ts';
import { suggestedAgenda } from '#shared/class/meetings/agenda/suggested-agenda.ts';

afterEach(() => {
  cleanup();
  setHiddenOnScreen('outcomes', false);
});

const WEAK = { standing: 'needs-work', right: 0, missed: 2, uncleared: 2 };
const STANDINGS = {
  r1: { choosing: WEAK, reporting: WEAK, promising: WEAK },
  r2: { choosing: WEAK, reporting: WEAK, promising: { standing: 'understood', right: 16, missed: 1, uncleared: 1 } },
  r3: { choosing: WEAK },
};
const student = (number, name) => ({
  student: `s${number}`,
  record: `r${number}`,
  name,
  is: 'here',
  place: { room: 'ROOM01', seat: `A${number}`, role: 'player' },
});
const STUDENTS = [student(1, 'Ann'), student(2, 'Bo'), student(3, 'Cy')];

function show(Component, standings, rest, props = {}) {
  const view = dashboardView(rest);
  const { model, request, taught } = fakeModel(view);
  request.mockResolvedValue({ ok: true, standings });
  render(Component, { model, view, ...props });
  return { taught, request };
}

test('the table lists everyone before anybody has moved', () => {
  show(MeetingStudents, {}, { students: STUDENTS, rooms: [] });
  expect(screen.getAllByRole('rowheader').map(({ textContent }) => textContent.trim())).toEqual(
    expect.arrayContaining(['Ann', 'Bo', 'Cy']),
  );
});

test('the table ticks a slip among many right attempts, and “Hide outcomes” blanks it', async () => {
  show(MeetingStudents, STANDINGS, { students: STUDENTS, rooms: [] });
  const grid = screen.getByRole('grid');
  await within(grid).findByRole('button', { name: 'Bo, Promising: Understood · 16 of 17 right' });
  const totals = within(within(grid).getByRole('row', { name: /^Need work/ })).getAllByText(/^[1-9]$/);
  expect(totals.map(({ textContent }) => textContent)).toEqual(['1', '2', '3']);
  await fireEvent.click(screen.getByRole('button', { name: 'Hide outcomes' }));
  expect(grid.innerHTML).not.toMatch(/needs? work|understood|16 of 17/i);
  expect(grid.textContent).toContain('Bo');
});

test.each([
  [
    'playing',
    [
      ['r1', [{ rule: 'G3', concept: 'accepting' }]],
      ['r2', [{ rule: 'G4', concept: 'reporting' }]],
    ],
  ],
  ['over', []],
])('a mistake, or being stuck on a rule, shows in the table only while its game is on (%s)', (phase, expected) => {
  const nothing = { decisions: [], away: [], covered: [], tasks: [], idle: [], moved: [] };
  const summary = { ...nothing, phase, session: 'g1', slips: [{ seat: 'A1', rule: 'G3' }] };
  const room = { code: 'ROOM01', number: 1, now: 0, away: [], summary, protocol: paxos };
  const students = STUDENTS.with(1, { ...STUDENTS[1], stuck: { session: 'g1', rule: 'G4', since: 0 } });
  expect([...runningMistakes({ students }, [room])]).toEqual(expected);
});

const STEPS = withIds(AGENDAS[50]);
const preparing = (steps) => ({ meeting: 2, agenda: { ...agenda(), steps } });

test('one press opens the meeting with a discussion of each of the two weakest concepts', async () => {
  const { taught, request } = show(LastMeeting, STANDINGS, preparing(STEPS), { meeting: 1, section: 'Mon' });
  const button = await screen.findByRole('button', { name: 'Discuss the top two in meeting 2' });
  expect(request).toHaveBeenCalledWith('standings', { scope: { meeting: 1 }, section: 'Mon' });
  expect(screen.getByRole('region').textContent).toMatch(/Picking the time\s+3 need work.*Promising\s+1 needs work/s);
  await fireEvent.click(button);
  const openers = ['choosing', 'reporting'].map((concept) => ({ kind: 'discuss', concept }));
  const ids = STEPS.map(({ id }) => ({ id }));
  expect(taught).toMatchObject([{ type: 'set-steps', steps: ids.toSpliced(1, 0, ...openers) }]);
});

test.each([
  ['20 minutes of battles', paxos.outline, BATTLE_AGENDAS[20]],
  ['50 minutes of battles', paxos.outline, BATTLE_AGENDAS[50]],
  ['90 minutes of nights', paxos.outline, AGENDAS[90]],
  ['no time limits', paxos.outline, AGENDAS.free],
])('a meeting with %s keeps its length with opening discussions, and so does the next', (_, outline, steps) => {
  const opened = withOpeningDiscussions(steps, ['choosing', 'reporting'], () => 'id');
  const ticketOf = (some) => some.find(({ kind }) => kind === 'ticket');
  expect([minutesOf(opened), minutesOf(suggestedAgenda(outline, opened))]).toEqual([
    minutesOf(steps),
    minutesOf(steps),
  ]);
  expect(ticketOf(opened)).toEqual(ticketOf(steps));
});

test('a concept that the agenda already discusses isn’t offered again', async () => {
  const steps = STEPS.toSpliced(1, 0, { id: 'd', kind: 'discuss', minutes: 4, concept: 'choosing' });
  show(LastMeeting, STANDINGS, preparing(steps), { meeting: 1 });
  expect((await screen.findByRole('button')).textContent.trim()).toBe('Discuss “Reporting” in meeting 2');
});
