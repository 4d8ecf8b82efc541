import { cleanup, fireEvent, render, screen, waitFor } from '../../support/render.ts';
import { tick } from 'svelte';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { refused } from '#shared/wire/refusal.ts';
import { setTabQuery, startRouter } from '#client/platform/browser/navigation.ts';
import { DashboardAddress } from '#client/class/base/dashboard-address.ts';
import InDashboard from '#client/pages/InDashboard.svelte';
import { PAGES } from '#client/pages/pages.ts';
import { settled, type FakeLine } from '../../support/fake-socket.ts';
import { fakeLines } from '../../support/stand-ins.ts';
import { dashboardView, student } from '../../support/dashboard.ts';
import { agenda } from '../../support/agenda.ts';

const lines = fakeLines();
let line: FakeLine;
startRouter(PAGES);

const PLACE = { code: 'K7Q4MX', token: 't'.repeat(32) };
const onlost = vi.fn();

beforeEach(async () => {
  localStorage.clear();
  render(InDashboard, { credential: PLACE, oncredential: () => undefined, onlost });
  line = lines.at(-1) ?? expect.fail('no line');
  line.open();
  await settled();
});
afterEach(() => {
  cleanup();
  vi.clearAllMocks();
});

/** No rooms: they would be entered as well. */
const EMPTY = dashboardView({
  rooms: [],
  students: [student('s1', 'Ann'), student('s2', 'Bob', null, { is: 'gone' })],
});

async function enter(): Promise<void> {
  const { request, answer } = line.take('enterClass');
  expect(request).toEqual({ ...PLACE, lean: true });
  answer({ ok: true, class: EMPTY });
  await line.flush();
  await tick();
}

test('the top bar says who is online', async () => {
  await enter();
  expect(screen.getByRole('banner').textContent).toContain('1 of 2 online');
  expect(onlost).not.toHaveBeenCalled();
});

test('“Name this class” opens Settings, which links back to the agenda once a meeting is live', async () => {
  await enter();
  expect(screen.queryByRole('region', { name: 'Agenda' })).toBeNull();
  await fireEvent.click(screen.getByRole('button', { name: 'Name this class' }));
  await screen.findByLabelText('Class name');
  expect(screen.queryByRole('button', { name: /is live/ })).toBeNull();
  line.send('class', { ...EMPTY, agenda: agenda({ at: 1, elapsed: 0 }) });
  await line.flush();
  expect(screen.queryByRole('region', { name: 'Agenda' })).toBeNull();
  await fireEvent.click(screen.getByRole('button', { name: 'Meeting 1 is live · Return' }));
  await screen.findByRole('region', { name: 'Agenda' });
});

test('shows an error when the server can’t save or the connection is lost', async () => {
  await enter();
  line.send('class', { ...EMPTY, stalled: true });
  await line.flush();
  expect(screen.getByText(/^The server can’t save/)).toBeTruthy();
  line.drop();
  await tick();
  expect(screen.getByText(/^Connection lost\. .* while we reconnect/)).toBeTruthy();
});

test('a notice lists the numbers of the rooms whose records are damaged', async () => {
  await enter();
  for (const [unreadable, words] of [
    [['R00M02'], /^The record of room 2 is damaged/],
    [['R00M01', 'R00M02'], /^The records of rooms 1 and 2 are damaged/],
  ] as const) {
    line.send('class', { ...EMPTY, rooms: ['R00M01', 'R00M02'], unreadable });
    await line.flush();
    expect(screen.getByText(words)).toBeTruthy();
  }
});

test('the recovery form appears when the instructor link is replaced elsewhere', async () => {
  await enter();
  line.send('outOfClass', 'removed');
  await line.flush();
  await tick();
  expect(onlost).toHaveBeenCalledOnce();
  expect(screen.getByRole('form', { name: 'Recover class' })).toBeTruthy();
});

test.each([
  ['bad-token', 1],
  ['unknown-class', 0],
] as const)(
  'when entering the class is refused with %s, the recovery form is shown %i time(s)',
  async (code, times) => {
    line.take('enterClass').answer(refused(code));
    await line.flush();
    await tick();
    expect(onlost).toHaveBeenCalledTimes(times);
    expect(screen.queryAllByRole('form', { name: 'Recover class' })).toHaveLength(times);
  },
);

test('opening a room and closing it again updates the address, and stays on the Teach tab', async () => {
  const where = new DashboardAddress(PLACE.code);
  where.room = 'R00M01';
  await waitFor(() => expect([where.tab, where.room]).toEqual(['teach', 'R00M01']));
  where.room = null;
  await waitFor(() => expect([where.tab, where.room]).toEqual(['teach', null]));
});

test.each([
  ['now', 'teach'],
  ['rooms', 'teach'],
  ['people', 'students'],
  ['seats', 'teach'],
  ['lessons', 'meetings'],
  ['sessions', 'meetings'],
  ['constructor', 'teach'],
])('a bookmark with ?tab=%s opens the %s tab', async (old, tab) => {
  await setTabQuery(PLACE.code, { tab: old }, true);
  expect(new DashboardAddress(PLACE.code).tab).toBe(tab);
});

test('?tab=seats shows the seating until the instructor returns to the step', async () => {
  await setTabQuery(PLACE.code, { tab: 'seats' }, true);
  const where = new DashboardAddress(PLACE.code);
  expect(where.showsSeating).toBe(true);
  where.showStep();
  await waitFor(() => expect(where.showsSeating).toBe(false));
});

test('a link to some students keeps its filter and student in the address, until another tab is opened', async () => {
  const where = new DashboardAddress(PLACE.code);
  where.showStudents({ filter: 'homework_2', student: 'r7' });
  await waitFor(() => expect(location.search).toBe('?tab=students&show=homework_2&student=r7'));
  expect([where.tab, where.filter, where.student]).toEqual(['students', 'homework_2', 'r7']);
  where.tab = 'teach';
  await waitFor(() => expect([where.filter, where.student]).toEqual([null, null]));
});
