/** The puzzles that follow a solved warm-up. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import WarmUpPhone from '#client/class/meetings/steps/warm-up/WarmUpPhone.svelte';
import { PuzzleSearch } from '#client/learning/puzzles/search.svelte.ts';
import kit from '#client/protocols/two-phase-commit/puzzles/kit.ts';
import { puzzleTitle } from '#client/ui/words/by-id.ts';
import { extraPuzzles, shortestSolution } from '#shared/learning/puzzles/puzzles.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';
import { outline } from '#shared/protocols/two-phase-commit/outline.ts';
import { cleanup, fireEvent, render, screen } from '../../support/render.ts';

const [FIRST, SECOND] = outline.classPuzzles;

beforeEach(() => void vi.spyOn(PuzzleSearch.prototype, 'start').mockReturnValue(() => undefined));
afterEach(() => {
  cleanup();
  sessionStorage.clear();
  vi.restoreAllMocks();
});

function open(puzzle, moves) {
  cleanup();
  const model = { study: vi.fn().mockResolvedValue(null), request: vi.fn().mockResolvedValue({ ok: true }) };
  render(WarmUpPhone, { model, outline, kit, warmUp: { puzzle, moves }, owner: 'CODE/s1' });
  return model;
}

test('another puzzle is offered only once the server has the warm-up’s solution', () => {
  open(FIRST, null);
  expect(screen.queryByRole('button', { name: 'Another puzzle' })).toBeNull();
});

test('an extra puzzle survives a reload, sends nothing, and starts afresh as a later warm-up', async () => {
  open(FIRST, ['solved']);
  await fireEvent.click(screen.getByRole('button', { name: 'Another puzzle' }));
  screen.getByText(`Not graded: ${puzzleTitle(SECOND)}`);
  const key = Object.keys(sessionStorage).find((one) => one.endsWith(`/${SECOND}`));
  sessionStorage.setItem(key, shortestSolution(ALL_PROTOCOLS, SECOND).join('.'));

  const reloaded = open(FIRST, ['solved']);
  await screen.findByRole('button', { name: 'Restart' });
  expect([reloaded.study.mock.calls, reloaded.request.mock.calls]).toEqual([[], []]);

  const nextWeek = open(SECOND, null);
  await screen.findByText(`Puzzle: ${puzzleTitle(SECOND)}`);
  expect(nextWeek.study).not.toHaveBeenCalled();
});

test('every warm-up is followed by other puzzles, first those that no warm-up uses and then the latest', () => {
  for (const { outline: own, puzzles } of ALL_PROTOCOLS) {
    for (const id of own.classPuzzles ?? []) {
      const extras = extraPuzzles(own, puzzles, id);
      expect(extras.length, id).toBeGreaterThan(0);
      expect(extras.filter((one) => one === id || puzzles.puzzle(one).isImpossible)).toEqual([]);
    }
  }
  const [paxos] = ALL_PROTOCOLS;
  const extras = extraPuzzles(paxos.outline, paxos.puzzles, 'accept-everything');
  expect(extras.slice(0, 4).filter((id) => paxos.outline.classPuzzles.includes(id))).toEqual([]);
  expect(extras.at(-1)).toBe('first-order-wins');
});
