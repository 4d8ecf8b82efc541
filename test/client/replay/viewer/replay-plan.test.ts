/** The replay and the library card of a game in which everyone follows a plan. */
import { cleanup, fireEvent, OFFERED_PROTOCOLS, render, screen } from '../../support/render.ts';
import { afterEach, expect, test, vi } from 'vitest';
import { library } from '#client/replay/library/library.ts';
import { summaryOfGame } from '#client/replay/viewer/summary-of-game.ts';
import ReplayPage from '#client/pages/ReplayPage.svelte';
import kit from '#client/protocols/paxos/puzzles/kit.ts';
import { PuzzleAttack } from '#client/learning/puzzles/attempt.svelte.ts';
import type { PuzzleKit } from '#client/learning/puzzles/kit.ts';
import commitKit from '#client/protocols/two-phase-commit/puzzles/kit.ts';
import { writeRecord } from '#shared/engine/game/record.ts';
import { startIn } from '#shared/learning/puzzles/part.ts';
import { searchForWin } from '#shared/learning/puzzles/search.ts';
import { finish } from '../../../support/puzzles.ts';
import { fakeJudge, fakeWays } from '../../support/stand-ins.ts';

fakeJudge('at once');
fakeWays({ id: 'some' });
afterEach(() => {
  cleanup();
  history.replaceState(null, '', '/');
});

/** Stores the shortest win of a puzzle under a record's id. */
function store(using: PuzzleKit, puzzle: string, id = `puzzle-${puzzle}`) {
  const challenge = using.model.puzzle(puzzle);
  const { moves } = finish(searchForWin(using.model, challenge, startIn(using.model, challenge))) as never;
  const { allMoves } = new PuzzleAttack(using, challenge, moves);
  const positions = using.model.positionsOf(challenge, allMoves);
  const record = using.model.recordOf(challenge, positions, id);
  const card = { id: 'some', origin: 'puzzle', name: 'A puzzle', seat: null, protocol: record.header.protocol };
  vi.spyOn(library, 'find').mockResolvedValue({ card, body: { kind: 'record', text: writeRecord(record) } } as never);
  return card as never;
}

const BLAME = /breaks a rule|broke the rule|\d mistakes?|should be|luck|corrected|Unsafe|enough promises/i;

test.each([
  ['accept-everything', kit, undefined],
  ['first-order-wins', kit, undefined],
  ['memory-only', kit, undefined],
  ['same-number', kit, undefined],
  ['first-report', kit, 'workshop'],
  ['no-promise', kit, 'sandbox'],
  ['leave-after-yes', commitKit, undefined],
] as const)('the replay and library card of a win in puzzle %s blame no player', async (puzzle, using, id) => {
  const card = store(using, puzzle, id);
  render(ReplayPage);
  await fireEvent.click(await screen.findByRole('button', { name: 'Verdict' }));
  const panel = await screen.findByText(/^Everyone followed the plan/);
  if (id === undefined) expect(panel.textContent).toContain(using.puzzleWords(puzzle).why);
  expect(document.body.textContent).not.toMatch(BLAME);
  await fireEvent(screen.getByRole('dialog'), new Event('close'));
  await fireEvent.keyDown(window, { key: 'Home' });
  for (let step = 0; step < 20; step += 1) {
    expect(document.body.textContent).not.toMatch(BLAME);
    await fireEvent.keyDown(window, { key: 'ArrowRight' });
  }
  const summary = (await summaryOfGame(OFFERED_PROTOCOLS, await library.find(card.id))).summary?.();
  expect(summary?.charges).toEqual([]);
  expect(summary?.headline.words).toBe(document.querySelector('.result h2')?.textContent);
});

test('a puzzle’s replay shows only the officers in that puzzle, and ends by quoting the plan’s faulty rule', async () => {
  store(kit, 'accept-everything');
  render(ReplayPage);
  await screen.findByRole('slider');
  expect(document.querySelector('[data-seat=P2]')).not.toBeNull();
  expect(document.querySelector('[data-seat=P3], option[value=P3]')).toBeNull();
  await fireEvent.keyDown(window, { key: 'End' });
  expect(document.querySelector('.reason')?.textContent).toMatch(/^The plan is at fault: “Accept every proposal”/);
});
