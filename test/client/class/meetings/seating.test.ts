/** The seating on the Teach tab: who waits and who sits where, and a dialog for each student's seat. */
import { paxos } from '../../support/class-protocols.ts';
import { cleanup, fireEvent, render, screen, waitFor, within } from '../../support/render.ts';
import { afterEach, expect, test } from 'vitest';
import { movesFor, presenceWords } from '#client/class/meetings/rooms/seat-options.ts';
import Seating from '#client/class/meetings/rooms/Seating.svelte';
import { setHiddenOnScreen } from '#client/class/base/hidden.svelte.ts';
import type { RecordView } from '#shared/class/people/records/records.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import { refused } from '#shared/wire/refusal.ts';
import { dashboardView, fakeModel, OTHER, ROOM, student, STUDENTS } from '../../support/dashboard.ts';

afterEach(() => {
  cleanup();
  setHiddenOnScreen('names', false);
  setHiddenOnScreen('outcomes', false);
});

const record = (id: string, name: string | null, rest: Partial<RecordView> = {}): RecordView => ({
  record: id,
  name,
  id: null,
  email: null,
  username: null,
  aliases: [],
  merged: [],
  ...rest,
});

async function board(view: DashboardView = dashboardView(), more: readonly RecordView[] = [], expected?: number) {
  const fake = fakeModel(view);
  const own = view.students.filter((one) => !more.some((other) => other.record === one.record));
  const records = [...own.map((one) => record(one.record, one.name)), ...more];
  fake.request.mockResolvedValue({ ok: true, records, links: [] });
  const page = render(Seating, { model: fake.model, view, onclose: () => undefined });
  await screen.findByRole('option', { name: `Everyone (${expected ?? records.length})` });
  return { ...fake, page };
}
const button = (name: RegExp | string) => screen.getByRole('button', { name });
const press = (name: RegExp | string) => fireEvent.click(button(name));
const closed = () => waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());

async function choose(label: string, option: string): Promise<void> {
  const select = screen.getByLabelText<HTMLSelectElement>(label);
  const value = [...select.options].find(({ textContent }) => textContent === option)?.value ?? expect.fail(option);
  await fireEvent.change(select, { target: { value } });
}

const groups = () =>
  screen
    .queryAllByRole('region')
    .map((group) => [...group.querySelectorAll('h3, bdi')].map(({ textContent }) => textContent.replace(/\s/g, ' ')));

function movesOf(name: string, students = STUDENTS): readonly string[] {
  const one = students.find((other) => other.name === name) ?? expect.fail(name);
  return movesFor(paxos.cast, dashboardView({ students }), one)[0]?.options.map(({ label }) => label) ?? [];
}

test('a student can be moved to any place but their current one, and to the red army only if nobody has it', () => {
  const all = movesOf('Eve');
  expect(all).toEqual([
    'officer 1, with Ann',
    'officer 2',
    'officer 3',
    'general 1',
    'general 2, with Cem',
    'general 3',
    'watch',
    'red army',
  ]);
  expect([movesOf('Ann'), movesOf('Bob')]).toEqual([all.slice(1), all.slice(1)]);
  expect(movesOf('Dua')).toEqual(all.filter((label) => label !== 'watch'));
  const red = student('s6', 'Fay', { room: ROOM, seat: null, role: 'red' });
  expect(movesOf('Eve', [...STUDENTS, red])).toEqual(all.slice(0, -1));
});

test('a student’s “away for” time keeps increasing after the server reported it', () => {
  const away = student('s1', 'Ann', null, { is: 'away', awayFor: 50 });
  expect([0, 10, 70].map((since) => presenceWords(away, since))).toEqual(['away', 'away for 1 min', 'away for 2 min']);
  expect(presenceWords({ ...away, is: 'gone', awayFor: 600 }, 0)).toBe('gone for 10 min');
  expect(presenceWords({ ...away, is: 'here' }, 600)).toBe('');
});

test('everyone is listed once, by room and seat, and namesakes show their identifiers', async () => {
  await board(dashboardView(), [
    record('rs1', 'Ann', { id: '17' }),
    record('r8', 'Ann', { id: '42' }),
    record('r9', 'Zoe'),
  ]);
  expect(groups()).toEqual([
    ['Waiting room (1)', 'Eve'],
    ['Room 1', 'Ann · 17', 'Bob', 'Cem', 'Dua'],
    ['Room 2'],
    ['Not here yet (2)', 'Ann · 42', 'Zoe'],
  ]);
  expect(screen.getByText('Free: officer 2, officer 3, general 1, general 3')).toBeTruthy();
  await fireEvent.input(screen.getByRole('searchbox'), { target: { value: '42' } });
  expect(groups()).toEqual([['Not here yet (1)', 'Ann · 42']]);
  await fireEvent.input(screen.getByRole('searchbox'), { target: { value: 'nobody' } });
  expect(screen.getByText('No students found.')).toBeTruthy();
});

test('once the meeting has begun, absent students are listed, and everyone has the name on their record', async () => {
  const view = dashboardView({ students: [student('s1', 'eva')], rooms: [] });
  const records = [record('rs1', 'Eva García López'), record('r9', 'Zoe')];
  await board({ ...view, agenda: { ...view.agenda, at: 1, elapsed: 0 } }, records);
  expect(groups()).toEqual([
    ['Waiting room (1)', 'Eva García López'],
    ['Absent (1)', 'Zoe'],
  ]);
});

test('seating and locking take one press, and only waiting students can be seated', async () => {
  const { taught, page } = await board();
  await press('Seat waiting students (1)');
  await press('Lock class');
  expect(taught).toEqual([
    { type: 'seat', all: false },
    { type: 'lock', on: true },
  ]);
  await page.rerender({ view: dashboardView({ students: STUDENTS.slice(0, 4) }) });
  expect(screen.queryByRole('button', { name: /^Seat waiting/ })).toBeNull();
});

test('reseating and closing a room need two presses in a row, which a double click is not', async () => {
  const { taught } = await board();
  await press('Reseat everyone');
  await fireEvent.blur(button('Close all rooms and reseat?'));
  await press('Reseat everyone');
  await fireEvent.click(button('Close all rooms and reseat?'), { detail: 2 });
  expect(taught).toEqual([]);
  await press('Close all rooms and reseat?');
  await press('Close Room 2');
  await press('Close and unseat everyone?');
  expect(taught).toEqual([
    { type: 'seat', all: true },
    { type: 'close', room: OTHER },
  ]);
});

test('a settings change includes the earlier changes that are still pending, but not one that was refused', async () => {
  const { taught, refusals } = await board();
  await choose('Room size', '5 armies, 10 seats');
  await choose('If the class doesn’t divide evenly', 'Extra students share seats');
  refusals.push(refused('game-on'));
  await choose('Room size', '2 armies, 4 seats');
  await choose('If the class doesn’t divide evenly', 'Extra students watch');
  expect(taught.map((one) => one.type === 'settle' && [one.settings.room.armies, one.settings.leftovers])).toEqual([
    [5, 'bots'],
    [5, 'pairs'],
    [2, 'pairs'],
    [3, 'watch'],
  ]);
});

test.each([
  ['general 1', 'A1', 'player'],
  ['general 2, with Cem', 'A2', 'partner'],
  ['watch', null, 'watcher'],
  ['red army', null, 'red'],
])('a student’s dialog moves them once a place is chosen, and closes: %s', async (option, seat, role) => {
  const { taught } = await board();
  await press(/^Eve/);
  await press('Move');
  await choose('Move to', option);
  await press('Move');
  expect(taught).toEqual([{ type: 'move', student: 's5', place: { room: ROOM, seat, role } }]);
  await closed();
});

test('a student’s dialog can swap their seat, send them to the waiting room and remove them from the meeting', async () => {
  const { taught } = await board();
  await press(/^Ann/);
  await choose('Swap seats with', 'Eve');
  await press('Swap');
  await closed();
  await press(/^Ann/);
  await press('Send to waiting room');
  await closed();
  await press(/^Ann/);
  await press('Remove from meeting');
  await press(/^Remove Ann\?/);
  expect(taught).toEqual([
    { type: 'swap', students: ['s1', 's5'] },
    { type: 'move', student: 's1', place: null },
    { type: 'dismiss', student: 's1' },
  ]);
});

test('a student’s dialog can send a reminder and rename them, and stays open to explain a refusal', async () => {
  const { request, refusals } = await board();
  await press(/^Ann/);
  const dialog = within(screen.getByRole('dialog', { name: 'Ann' }));
  await press('Remind');
  await dialog.findByText('Reminder sent to Ann');
  await fireEvent.input(dialog.getByLabelText(/^Name in games/), { target: { value: 'Anna' } });
  await press('Rename');
  await dialog.findByText('Name changed.');
  expect(request).toHaveBeenCalledWith('nudge', { student: 's1' });
  expect(request).toHaveBeenCalledWith('nameStudent', { student: 's1', name: 'Anna' });
  refusals.push(refused('class-locked'));
  await press('Send to waiting room');
  await dialog.findByText(/^This class is locked/);
});

test('the focus follows a student who is moved', async () => {
  const { page } = await board();
  button(/^Eve/).focus();
  await press(/^Eve/);
  button('Move').focus();
  const place = { room: OTHER, seat: 'A1', role: 'player' } as const;
  await page.rerender({ view: dashboardView({ students: STUDENTS.with(4, student('s5', 'Eve', place)) }) });
  await press('Close');
  await waitFor(() => expect(document.activeElement).toBe(button(/^Eve general 1/)));
});

test('a section’s meeting lists its own absentees and its guests, but not the rest of the class', async () => {
  const sittings = [{ meeting: 1, section: 'Mon', began: null, held: false }];
  const view = dashboardView({ students: [student('s1', 'Ann')], rooms: [], sittings });
  const sections = { rs1: ['Ann', 'Tue'], r2: ['Bo', 'Mon'], r3: ['Cy', 'Tue'] };
  const records = Object.entries(sections).map(([id, [name, section]]) => record(id, name, { section }));
  await board(view, records, 2);
  expect(groups()).toEqual([
    ['Waiting room (1)', 'Ann'],
    ['Not here yet (1)', 'Bo'],
  ]);
});

test.each([
  ['Ann', 'rs1'],
  ['Zoe', 'r9'],
])('the dialog of %s links to the student’s record, whether or not they have come', async (name, id) => {
  await board(dashboardView(), [record('r9', 'Zoe')]);
  await press(new RegExp(`^${name}`));
  expect(screen.getByRole('link', { name: 'Open their record' }).search).toBe(`?tab=students&student=${id}`);
});

test('while names are hidden, neither the list nor a student’s dialog has one', async () => {
  setHiddenOnScreen('names', true);
  await board();
  await press(/^A student general 2/);
  expect(screen.getByRole('option', { name: 'A student (officer 1)' })).toBeTruthy();
  expect(document.body.textContent).not.toMatch(/Ann|Bob|Cem|Dua|Eve\b/);
  expect(screen.queryByRole('textbox')).toBeNull();
});

test('while outcomes are hidden, a mistake doesn’t mark a student as needing help, but a raised hand does', async () => {
  const mistake = { rule: 'O4', concept: 'picking' };
  await board(
    dashboardView({ students: [student('s1', 'Ann', null, { mistake }), student('s2', 'Bo', null, { hand: 1 })] }),
  );
  expect(screen.getByRole('option', { name: 'Needs help (2)' })).toBeTruthy();
  setHiddenOnScreen('outcomes', true);
  await screen.findByRole('option', { name: 'Needs help (1)' });
  expect(button('Bo Hand up')).toBeTruthy();
});
