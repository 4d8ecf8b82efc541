/** Raft's puzzles fit a small phone and a laptop. `npm run screens -- raft-look` checks and pictures all of them. */
import { startIn } from '#shared/learning/puzzles/part.ts';
import { runSearch, searchForWin } from '#shared/learning/puzzles/search.ts';
import { outline } from '#shared/protocols/raft/outline.ts';
import { puzzles, CORE_PUZZLE_IDS } from '#shared/protocols/raft/puzzles.ts';
import { expect, test } from './fixtures.ts';
import { change, LAPTOP, look } from './support/look.ts';
import { variantsFor } from './support/sample.ts';

const SMALL = { width: 360, height: 640 };
const LOOKS = [
  { name: 'phone-dark-zh', viewport: SMALL, locale: 'zh-CN', colorScheme: 'dark' },
  { name: 'phone-light-en', viewport: SMALL, locale: 'en-US', colorScheme: 'light' },
  { name: 'laptop-light-en', viewport: LAPTOP, locale: 'en-US', colorScheme: 'light' },
];

test.use({ locale: 'en-US', viewport: SMALL, reducedMotion: 'reduce' });

/** Of all positions short of a win, the way to the one with the most entries and moves. Idle moves only break ties. */
function mostCrowded(puzzle) {
  const queue = [{ position: startIn(puzzles, puzzle), moves: [] }];
  const seen = new Set();
  let best = { crowd: 0, moves: [] };
  for (const { position, moves } of queue) {
    let crowd = position.generals.flatMap(({ log }) => log).length;
    for (const move of puzzles.legalMoves(puzzle, position)) {
      // The early puzzles offer no letter twice.
      const isCopy = 'to' in move && [...puzzle.start, ...moves].map(puzzles.moveId).includes(puzzles.moveId(move));
      if (isCopy && CORE_PUZZLE_IDS.slice(0, CORE_PUZZLE_IDS.indexOf('late-copy')).includes(puzzle.puzzle)) continue;
      const next = puzzles.play(puzzle, position, move);
      crowd += next.isIdle ? 0.01 : 1;
      const key = puzzles.keyOf(puzzle, next);
      if (!seen.has(key) && !puzzles.isWon(puzzle, next)) queue.push({ position: next, moves: [...moves, move] });
      seen.add(key);
    }
    if (crowd > best.crowd) best = { crowd, moves };
  }
  return best.moves;
}

for (const id of variantsFor('raft', outline.puzzles)) {
  test(`${id} fits the screen at its start, at its most crowded and when won`, async ({ page }) => {
    const puzzle = puzzles.puzzle(id);
    const states = { start: [], crowded: mostCrowded(puzzle), won: runSearch(searchForWin(puzzles, puzzle)).moves };
    await page.goto(`/puzzles/${id}`);
    for (const [state, moves] of Object.entries(states)) {
      await page.locator('.raft').waitFor();
      if (state === 'won') await page.locator('.actions button').nth(1).click();
      for (const move of moves) {
        const control = page.locator(`[data-move=${puzzles.moveId(move)}]`);
        while (!(await control.isVisible())) await page.locator(`[data-server="${move.to}"] .pile`).click();
        await control.click();
      }
      await page.mouse.move(0, 0);
      for (const looks of variantsFor(state, LOOKS)) {
        await change(page, looks);
        await look(page, `raft-${id}-${state}`, looks.name);
        const below = await page.evaluate(() => document.documentElement.scrollHeight - innerHeight);
        expect.soft(below, `${state}, ${looks.name}: pixels below the screen`).toBeLessThanOrEqual(1);
      }
    }
  });
}
