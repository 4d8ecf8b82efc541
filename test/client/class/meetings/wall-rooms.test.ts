/** What the projector shows while the rooms play. */
import { projector } from '#client/class/meetings/steps/end.svelte';
import { paxos } from '../../support/class-protocols.ts';
import { cleanup, render, screen, within } from '../../support/render.ts';
import { afterEach, expect, test } from 'vitest';
import WallGame from '#client/class/meetings/steps/WallGame.svelte';
import { dashboardRoom, fakeClass, type DashboardRoom } from '../../support/board.ts';
import { dashboardView, student } from '../../support/dashboard.ts';
import { PLAYING } from '../../support/agenda.ts';
import { withPanels } from '../../support/step-panels.ts';

let room: DashboardRoom;
afterEach(() => {
  cleanup();
  room.model.close();
});

const PROPOSAL = {
  seq: 1,
  at: 0,
  type: 'sent',
  letter: { id: 'L1', from: 'P1', to: 'A1', kind: 'accept', n: 1, value: '06:00' },
} as const;

/** Every room has finished its first night with two stars, and is in its second. */
async function wall(count: number, left: number | null = null): Promise<HTMLElement> {
  const nights = [{ number: 1, players: [], stars: { agreed: true, together: true, clean: false } }];
  const rest = { mission: { number: 2, finished: false }, campaign: { nights } };
  room = await dashboardRoom('ROOM0', { events: [PROPOSAL], rest });
  const all = Array.from({ length: count }, (_, i) => ({ ...room, code: `ROOM${i}` }));
  const students = [student('s1', 'Ann', { room: 'ROOM0', seat: 'P1', role: 'player' }), student('s2', 'Eve')];
  const { model, view } = fakeClass(all, { students, agenda: PLAYING });
  return render(WallGame, { model, view, protocol: paxos, left }).container;
}

test('the projector shows each room’s students and stars earned so far, but nothing about its running game', async () => {
  const { textContent } = await wall(2);
  const [first] = screen.getAllByRole('listitem');
  expect(first.textContent).toMatch(/Room 1.*★★☆.*Ann/s);
  expect(within(first).getByRole('img', { name: '2 of 3 stars so far' })).toBeTruthy();
  expect(textContent).toContain('Waiting for a seat: Eve');
  expect(textContent).not.toMatch(/undecided|06:00|O1/);
});

test('with 66 rooms, the projector shows each room’s stars instead of its students’ names', async () => {
  const { textContent } = await wall(66);
  expect(screen.getAllByRole('img', { name: '2 of 3 stars so far' })).toHaveLength(66);
  expect(textContent).not.toContain('Ann');
});

test('the projector gives the time left in words, so that it can’t be mistaken for an attack time such as 06:00', async () => {
  const { textContent } = await wall(1, 787_000);
  expect(screen.getByRole('timer').textContent).toBe('14 minutes left to play');
  expect(textContent).not.toMatch(/\d:\d\d/);
});

test('after a game without a lesson, the key points include the rule of the highest number', () => {
  const played = [{ round: 1, room: 'ROOM01', session: 'a', at: null, lesson: null, gone: false }];
  render(withPanels((anchor) => projector(anchor, () => ({ view: dashboardView({ played }), protocol: paxos }))));
  expect(screen.getByText(/highest-numbered report/)).toBeTruthy();
});
