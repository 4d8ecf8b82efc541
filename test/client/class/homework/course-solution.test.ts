import { cleanup, fireEvent, render, screen } from '@testing-library/svelte';
import { afterEach, expect, test, vi } from 'vitest';
import CourseSolution from '#client/class/homework/student/CourseSolution.svelte';
import { progress } from '#client/learning/progress/progress.svelte.ts';
import kit from '#client/protocols/paxos/puzzles/kit.ts';
import { PuzzleRun } from '#client/learning/puzzles/puzzle-run.svelte.ts';
import { shortestSolution } from '#shared/learning/puzzles/puzzles.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';

afterEach(cleanup);

test('a puzzle that is solved in the course can be handed in, until the progress is cleared', async () => {
  const id = 'no-report';
  const send = vi.fn(() => Promise.resolve({ ok: false, code: 'assignment-closed' }));
  render(CourseSolution, { id, title: 'Puzzle', send });
  expect(screen.queryByRole('button')).toBeNull();

  const run = new PuzzleRun(kit, id);
  run.attempt.moves = run.attack;
  run.save();
  run.begin();
  run.save();
  await fireEvent(window, new StorageEvent('storage'));
  expect(send).not.toHaveBeenCalled();
  await fireEvent.click(screen.getByRole('button', { name: /^Submit/ }));
  expect(send).toHaveBeenCalledWith({ type: 'solve', puzzle: id, moves: shortestSolution(PROTOCOLS, id) });
  expect((await screen.findByRole('alert')).textContent).toMatch(/closed/);

  progress.clear();
  await fireEvent(window, new StorageEvent('storage'));
  expect(screen.queryByRole('button')).toBeNull();
});
