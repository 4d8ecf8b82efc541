/** What the Teach tab opens, apart from its rooms, while names are hidden. */
import { cleanup, fireEvent, render, screen, waitFor } from '../../support/render.ts';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import DashboardNotices from '#client/class/whole/dashboard/DashboardNotices.svelte';
import DamagedRecords from '#client/class/people/records/DamagedRecords.svelte';
import AssignDialog from '#client/class/homework/assign/AssignDialog.svelte';
import { setHiddenOnScreen } from '#client/class/base/hidden.svelte.ts';
import { roomWithNames } from '#client/class/people/roster-names.ts';
import WhoIsHere from '#client/class/meetings/steps/arrive/WhoIsHere.svelte';
import { redCommanderName, namesByPseudonym } from '#client/replay/library/players-of.ts';
import { hostedRoom } from '../../support/board.ts';
import { dashboardView, fakeModel } from '../../support/dashboard.ts';
import { settled } from '../../support/fake-socket.ts';

beforeEach(() => setHiddenOnScreen('names', true));
afterEach(() => {
  cleanup();
  setHiddenOnScreen('names', false);
});

const damaged = [{ record: 'rs1', name: 'Ann', remains: '{"name":"Ann' }];
const proposed = [{ concept: 'promising', records: ['rs1'] }];
const records = [{ record: 'rs1', name: 'Ann', id: null, email: null, username: null, aliases: [] }];

test.each([
  ['who is here', WhoIsHere, {}, /Ann/],
  [
    'the way to the students who may be somebody else',
    DashboardNotices,
    { view: dashboardView({ unclear: 1 }) },
    /aria-haspopup/,
  ],
  ['a damaged record', DamagedRecords, { damaged }, /Ann/],
  ['the students who need practice', AssignDialog, { proposed, onclose: vi.fn() }, /Ann/],
  [
    'the way to the accounts that wait',
    DashboardNotices,
    { view: dashboardView({ waitingAccounts: 1 }) },
    /aria-haspopup/,
  ],
])('the dashboard hides %s until “Show names” is pressed', async (_, component, props, secret) => {
  const view = dashboardView();
  const { model, request } = fakeModel(view);
  request.mockResolvedValue({ ok: true, records });
  render(component, { model, view, ...props });
  await settled();
  expect(document.body.innerHTML).not.toMatch(secret);
  await fireEvent.click(screen.getByRole('button', { name: 'Show names' }));
  await waitFor(() => expect(document.body.innerHTML).toMatch(secret));
});

test('with names hidden, a room’s view names no player, partner, watcher or red army, past or present', () => {
  const someone = (member: string) => ({ member, name: 'Ann', here: true });
  const nights = [{ session: 'g-ROOM01', players: [{ ...someone('gone'), place: 'red' }] }];
  const room = hostedRoom('ROOM01', {
    people: { P1: { partners: [someone('partner')] } },
    rest: { red: someone('red'), watchers: [someone('watcher')], campaign: { nights } },
  });
  expect(namesByPseudonym(room).size).toBe(5);
  expect([namesByPseudonym(roomWithNames(room, null)).size, redCommanderName(roomWithNames(room, null))]).toEqual([
    0,
    null,
  ]);
});
