import { cleanup, fireEvent, render, screen, within } from '../../support/render.ts';
import { afterEach, expect, test, vi } from 'vitest';
import { info } from '#client/class/meetings/steps/warm-up.svelte';
import { attemptFrameOf } from '#client/class/meetings/steps/warm-up/attempt-frame.ts';
import PuzzleDashboard from '#client/class/meetings/steps/warm-up/PuzzleDashboard.svelte';
import { reportProgress } from '#client/class/meetings/student/report-progress.ts';
import paxos from '#client/protocols/paxos/puzzles/kit.ts';
import raft from '#client/protocols/raft/puzzles/kit.ts';
import twoPhase from '#client/protocols/two-phase-commit/puzzles/kit.ts';
import { allClassPuzzles, protocolOfPuzzle, shortestSolution } from '#shared/learning/puzzles/puzzles.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';
import { withRosterNames } from '#client/class/people/roster-names.ts';
import { rosterKeysOf } from '#shared/class/people/roster/roster.ts';
import { dashboardView, fakeModel } from '../../support/dashboard.ts';

afterEach(cleanup);

const KITS = { paxos, raft, 'two-phase-commit': twoPhase };

test.each(allClassPuzzles(ALL_PROTOCOLS))(
  'the puzzle %s has a model solution that wins, with a caption for every move',
  (id) => {
    const kit = KITS[protocolOfPuzzle(ALL_PROTOCOLS, id).outline.id];
    const moves = shortestSolution(ALL_PROTOCOLS, id);
    const frames = Array.from({ length: moves.length + 1 }, (_, at) => attemptFrameOf(kit, id, { moves, at }));
    expect(frames.findIndex(({ isWon }) => isWon)).toBe(moves.length);
    expect(frames.map(({ words }) => words)).not.toContain('');
  },
);

test('Next and Back step through a projected attempt, and leave it at either end', () => {
  const after = (at) => ({ view: { warmUp: { puzzle: 'p', shown: { name: null, moves: ['a', 'b'], at } } } });
  expect(info.next(after(1)).command.attempt).toEqual({ moves: ['a', 'b'], at: 2, model: false });
  expect(info.back(after(1)).command.attempt.at).toBe(0);
  expect(info.next(after(2))).toBeNull();
  expect(info.back(after(0)).command).toEqual({ type: 'show-solution', on: false });
});

test('a phone sends one progress report for a burst of puzzle moves, and resends it every 15 seconds', () => {
  vi.useFakeTimers();
  const moves = [];
  const send = vi.fn();
  const stop = reportProgress(() => ({ moves }), send);
  for (const move of 'abcde') {
    moves.push(move);
    vi.advanceTimersByTime(300);
  }
  expect(send).toHaveBeenCalledTimes(1);
  vi.advanceTimersByTime(30_000);
  expect(send).toHaveBeenCalledTimes(3);
  stop();
  vi.useRealTimers();
});

test('the dashboard labels puzzle boards with students’ roster names, and not the names that they typed', async () => {
  const roster = [{ name: 'Cara Singh', id: null, email: null, username: null }];
  const students = [
    { student: 's1', record: 'r1', name: 'Cara', key: rosterKeysOf(roster)[0], place: null },
    { student: 's2', record: 'r2', name: 'Guest', key: 'none', place: null },
  ];
  const view = withRosterNames(dashboardView({ roster, students }));
  const { model, request } = fakeModel(view);
  const attempts = students.map(({ student }) => ({ student, status: 'not-begun', moves: [] }));
  request.mockResolvedValue({ ok: true, revision: 1, attempts });
  render(PuzzleDashboard, { model, view, kit: paxos });
  await screen.findByRole('button', { name: 'Cara Singh' });
  expect(screen.getByRole('list', { name: 'Students’ boards' }).textContent).toMatch(/Cara Singh.*Guest/s);
});

test('a student who is stuck in the puzzle is listed with their board, and can be sent a hint', async () => {
  const students = ['Ann', 'Bo'].map((name) => ({ student: name, record: name, name, place: null, is: 'here' }));
  const view = dashboardView({ students });
  const { model, request } = fakeModel(view);
  const attempts = [
    { student: 'Ann', status: 'working', moves: [] },
    { student: 'Bo', status: 'stuck', why: 'dead-end', moves: ['s10'] },
  ];
  request.mockResolvedValue({ ok: true, revision: 1, attempts });
  render(PuzzleDashboard, { model, view, kit: paxos });
  const list = within(screen.getByRole('region', { name: 'Go and see' }));
  expect((await list.findByRole('listitem', { name: 'Bo' })).textContent).toMatch(/Stuck.*dead end/s);
  expect(list.queryByText('Ann')).toBeNull();
  await fireEvent.click(list.getByRole('button', { name: /^Bo/ }));
  expect(screen.getByRole('group', { name: 'What Bo sees' }).textContent).toMatch(/1 of 1/);
  await fireEvent.click(screen.getByRole('button', { name: 'Send a hint' }));
  expect(request).toHaveBeenCalledWith('hint', {
    student: 'Bo',
    note: expect.stringContaining('winning position'),
    noteOnly: true,
  });
});
