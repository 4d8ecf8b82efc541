/** The puzzles and the sandbox, played through the page on a phone. */
import type { Page } from '@playwright/test';
import { moveId } from '#shared/protocols/paxos/puzzles/moves.ts';
import { HEAD_STARTS, PUZZLE_IDS, PUZZLES, type PuzzleId } from '#shared/protocols/paxos/puzzles/puzzles.ts';
import { shortestWin } from '../support/puzzles.ts';
import { isLong } from '../support/seeds.ts';
import { expect, test } from './fixtures.ts';
import { check, lookAround } from './support/look.ts';
import { goOffline, serveSite } from './support/site.ts';
import { picture } from './support/picture.ts';

test.use({ locale: 'en-US', viewport: { width: 390, height: 844 }, reducedMotion: 'reduce' });

const solutionOf = (id: PuzzleId): readonly string[] =>
  shortestWin(PUZZLES[id]).map(moveId).slice(HEAD_STARTS[id]?.length);
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });

async function move(page: Page, ids: readonly string[] | string): Promise<void> {
  for (const id of typeof ids === 'string' ? ids.split(' ') : ids) await page.locator(`[data-move="${id}"]`).click();
}

async function repair(page: Page, id: PuzzleId): Promise<void> {
  await button(page, 'Repair the plan').click();
  if (id === 'no-report') return move(page, 'ask adopt');
  if (id === 'no-promise') return move(page, 'refuse lower');
  if (id === 'same-number') return move(page, 'same');
  if (id === 'first-report') await move(page, 'newer');
  await page.locator(`[data-choice=${PUZZLES[id].flaw.right}]`).click();
  if (['one-reply', 'first-report'].includes(id)) await page.locator('[data-guess]').first().click();
}

/** The moves that overlap another, or that stick out of the window. */
function misplacedMoves(page: Page): Promise<readonly unknown[]> {
  return page.locator('[data-move]').evaluateAll((moves) =>
    moves.flatMap((one) => {
      const a = one.getBoundingClientRect();
      const covers = moves.some((other) => {
        const b = other.getBoundingClientRect();
        return other !== one && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
      });
      return covers || a.left < 0 || a.right > innerWidth ? [one.dataset['move']] : [];
    }),
  );
}

/** One puzzle for each kind of ending. The long run solves them all. */
const SOLVED = PUZZLE_IDS.filter(
  (id) => isLong || ['one-reply', 'first-report'].includes(id) || PUZZLES[id].isImpossible || PUZZLES[id].repeats,
);

test('offline, puzzles are solved in the target number of moves and repaired, and an attack opens in the replay', async ({
  page,
}, info) => {
  const { server, home } = await serveSite(info.outputPath('site'));
  await page.goto(home);
  await goOffline(page, server);

  for (const id of SOLVED) {
    const puzzle = PUZZLES[id];
    await page.goto(`${home}puzzles/${id}`);
    if (puzzle.isImpossible) {
      await button(page, 'Attack this plan').click();
      await move(page, 'd31 d32');
      await expect(page.getByText('07:00 again!')).toBeVisible();
      continue;
    }
    if (puzzle.repeats) await button(page, 'Skip to the result').click();
    else {
      if (id === 'same-number') {
        await button(page, 'Skip to the result').click();
        await page.locator('.actions .primary').click();
      }
      await move(page, solutionOf(id));
      await expect(page.getByRole('heading', { name: 'Perfectly played!' })).toBeVisible();
    }
    if (id === 'first-report') {
      await button(page, 'Replay').click();
      await expect(page.getByText('Agreement broke').first()).toBeVisible();
      await page.getByRole('link', { name: 'Back to the puzzle' }).click();
    }
    if (puzzle.flaw !== null) {
      await repair(page, id);
    }
    if (id === 'one-reply') {
      await button(page, 'Continue').click();
      for (const general of [3, 4, 5]) await page.getByRole('button', { name: `General ${general}` }).click();
    }
    await expect(page.locator('.next a.primary')).toBeVisible();
  }

  await page.goto(`${home}sandbox?off=promise`);
  await button(page, 'Face the red army').click();
  await expect(page.getByText('accepted an older proposal behind its back')).toBeVisible();
});

test('a puzzle is solved by keyboard alone, on a short screen, with a mistake, hints and wrong repairs @picture @ci', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const press = async (name: string | RegExp): Promise<void> => {
    const target = page.getByRole('button', { name });
    await expect(target).toBeVisible();
    for (let tabs = 0; !(await target.evaluate((one) => one === document.activeElement)); tabs += 1) {
      expect(tabs, `Tab reaches ${String(name)}`).toBeLessThan(30);
      await page.keyboard.press('Tab');
    }
    await page.keyboard.press('Enter');
    await expect
      .poll(() => page.evaluate(() => document.activeElement !== document.body), 'the focus is kept')
      .toBe(true);
  };
  const fits = (): Promise<boolean> => page.evaluate(() => document.documentElement.scrollHeight <= innerHeight);
  const deliver = (officer: number, general: number) =>
    press(new RegExp(`from officer ${officer} to general ${general}`));

  await page.goto('/puzzles/no-report');
  await press('Skip to the result');
  await press('Play it myself');
  await press('Start officer 2');
  await deliver(2, 1);
  await deliver(2, 2);
  await expect(page.getByText('07:00 is chosen.')).toBeVisible();
  await press('Hint');
  await expect(page.getByText('can’t get #1 06:00 past generals 1 and 2, who accepted a higher number')).toBeVisible();
  expect(await fits()).toBe(true);
  await check(page, 'a lost puzzle');
  await press('Go back 1 move');
  await press('Hint');
  await expect(page.getByText('get the lower one chosen first')).toBeVisible();
  await press('Another hint');
  await expect(page.getByText('You can win in 4 more moves.')).toBeVisible();
  await press('Show a move');
  await press('(hint)');
  await deliver(1, 2);
  await deliver(1, 3);
  await page.reload();
  await deliver(2, 2);
  await expect(page.getByRole('heading', { name: 'You did it in 6 moves' })).toBeVisible();
  await expect(page.getByRole('list', { name: '2 of 3 stars' })).toBeVisible();
  await expect(page.getByText(/^At dawn, army 1 attacks at 06:00, army 2 attacks at 07:00/)).toBeAttached();
  await check(page, 'a won puzzle');
  expect(await fits()).toBe(true);

  await press('Repair the plan');
  await press('Ask a general');
  await check(page, 'a rewind');
  await press('06:00');
  await expect(page.getByRole('heading', { name: 'Ask first, then propose' })).toBeVisible();

  await page.goto('/puzzles/accept-everything');
  await move(page, 's10 d11');
  await picture('puzzle', page);
  await move(page, 'd12 s20 d21 d22');
  await press('Repair the plan');
  await check(page, 'the choice of a repair');
  await picture('puzzle', page);
  await press('an earlier time');
  await expect(page.getByText('That stops this attack')).toBeVisible();
  await press('Show me');
  await press('Skip to the result');
  await expect(page.getByText('This repair fails.')).toBeVisible();
  await press('Try another repair');
  await press('hold one already');
  await expect(page.getByRole('heading', { name: 'Generals must be able to refuse' })).toBeVisible();
  await expect.poll(fits).toBe(true);
  await check(page, 'the end of a puzzle');
  await press('More options');
  await press('Other repairs');
  await expect(page.getByRole('heading', { name: 'Rewrite one line' })).toBeVisible();

  await page.goto('/puzzles/one-reply');
  await move(page, solutionOf('one-reply'));
  await press('Repair the plan');
  await page.locator(`[data-choice=${PUZZLES['one-reply'].flaw.right}]`).press('Enter');
  await expect(page.locator('[data-guess]').first()).toBeVisible();
  await check(page, 'a prediction');
  expect(await fits()).toBe(true);
});

test('the sandbox’s search finds an attack on a flawed plan, and a shared link restores the position', async ({
  page,
  context,
}) => {
  await page.goto('/sandbox');
  await button(page, 'Face the red army').click();
  await expect(page.getByText('The red army tried every attack')).toBeVisible();
  await button(page, 'Back').click();
  await page.getByRole('button', { name: /in your notebook/ }).click();
  await page.getByRole('button', { name: /in your memory/ }).click();
  await button(page, 'Attack by hand').click();
  await move(page, 's10 d11 d12 d11 d12 r01');
  await button(page, 'Share this position').click();
  const link = await page.getByRole('textbox').inputValue();
  await expect(page).toHaveURL(link);

  const friend = await context.newPage();
  await friend.goto(link);
  await expect(friend.getByText('You raid general 1, who forgets')).toBeVisible();
  await button(friend, 'Search').click();
  await expect(friend.getByText('A raided general forgot')).toBeVisible();

  await friend.goto(`${link}.zz`);
  await expect(friend.getByText('Part of this link couldn’t be read')).toBeVisible();
});

test('the most crowded board and the longest plan fit the screen', async ({ page }) => {
  await page.goto('/sandbox?off=senders.store&generals=5&moves=s10.d11.d12.d13.d11.s20.d24.d21.s30');
  await expect(page.locator('[data-move=c24]')).toBeVisible();
  await lookAround(page, 'sandbox-board');
  await page.goto('/sandbox');
  await expect(page.locator('.editor')).toBeVisible();
  await lookAround(page, 'sandbox-rules');
});

test('the no-promise puzzle’s repair step and the Paxos puzzle fit the screen', async ({ page }) => {
  await page.goto('/puzzles/no-promise');
  await move(page, solutionOf('no-promise'));
  await button(page, 'Repair the plan').click();
  await move(page, 'refuse others');
  await lookAround(page, 'stale-accept');
  await page.goto('/puzzles/paxos');
  await page.locator('.actions .primary').click();
  await move(page, 'd13');
  await expect(page.locator('.say')).toContainText('#2');
  await lookAround(page, 'siege');
});

test('no move covers another or needs scrolling, on a phone held either way or on a laptop', async ({ page }) => {
  for (const query of [
    'off=senders.store&generals=5&moves=s10.d11.d12.d13.s20.d24.d21.s30',
    'off=store&moves=s10.d11.d12.s20.s30',
    'design=store%3Dmemory,accept%3Dexactly,ask%3D1&moves=s10.d11.s20.d21.s30',
  ]) {
    await page.goto(`/sandbox?${query}`);
    await expect(page.locator('[data-move=r01]')).toBeVisible();
    for (const [width, height] of [
      [390, 664],
      [360, 664],
      [844, 390],
      [1280, 720],
    ] as const) {
      await page.setViewportSize({ width, height });
      await expect.poll(() => misplacedMoves(page), `${query} at ${width} px`).toEqual([]);
      await expect.poll(() => page.evaluate(() => document.documentElement.scrollHeight), `${width} px`).toBe(height);
    }
  }
});

test('on a small phone, a repaired puzzle shows its result without scrolling', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 640 });
  for (const id of ['memory-only', 'no-promise'] as const) {
    await page.goto(`/puzzles/${id}`);
    await move(page, solutionOf(id));
    await repair(page, id);
    await expect(page.locator('.next')).toBeAttached();
    await expect.poll(() => page.evaluate(() => document.documentElement.scrollHeight), id).toBe(640);
  }
});

test('on a small phone, a letter’s badge doesn’t overlap its title', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await page.goto('/puzzles/first-report');
  await move(page, 's20');
  const letter = page.locator('.envelope', { has: page.locator('[data-move=d21]') });
  const badge = await letter.locator('.badge').boundingBox();
  const title = await letter.locator('b').boundingBox();
  expect(badge.y + badge.height).toBeLessThanOrEqual(title.y + 1);
});

/** The pairs of envelopes, badges and power buttons that overlap. A badge belongs on its own envelope. */
function overlappingPieces(page: Page): Promise<readonly string[]> {
  return page.locator('.envelope, .envelope > .badge, .powers button').evaluateAll((pieces) => {
    const nameOf = (piece: Element): string => piece.textContent.trim() || `badge of ${nameOf(piece.parentElement)}`;
    return pieces.flatMap((one, at) =>
      pieces.slice(at + 1).flatMap((other) => {
        const a = one.getBoundingClientRect();
        const b = other.getBoundingClientRect();
        const overlaps = a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
        return overlaps && !one.contains(other) ? [`${nameOf(one)} and ${nameOf(other)}`] : [];
      }),
    );
  });
}

for (const width of [390, 360]) {
  test(`at ${width} px, no envelopes, badges or Raid buttons of the Paxos puzzle overlap, and its controls stay in view`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height: 664 });
    await page.goto('/puzzles/paxos');
    await button(page, 'Attack this plan').click();
    for (const moves of ['d31', 'd32', 'd11 s10']) {
      await expect
        .configure({ soft: true })
        .poll(() => overlappingPieces(page), `before ${moves}`)
        .toEqual([]);
      await move(page, moves);
      await expect.soft(page.getByRole('heading', { name: /^Goal/ })).toBeInViewport({ ratio: 1 });
      for (const control of await page.locator('.actions .button, .powers button').all())
        await expect.soft(control).toBeInViewport({ ratio: 1 });
      expect.soft(await page.evaluate(() => document.documentElement.scrollHeight), `after ${moves}`).toBe(664);
    }
    await expect.poll(() => overlappingPieces(page)).toEqual([]);
  });

  test(`at ${width} px, the word “announce” clears its envelope’s edges and badge`, async ({ page }) => {
    await page.setViewportSize({ width, height: 664 });
    await page.goto('/course/who-knows');
    await move(page, 'answer onward P1 answer onward P2 answer');
    const letters = page.locator('.envelope', { hasText: 'announce' });
    await expect(letters.first()).toBeVisible();
    for (const letter of await letters.all()) {
      const edge = await letter.boundingBox();
      const badge = await letter.locator('.badge').boundingBox();
      const word = await letter.locator('b').evaluate((title) => {
        const range = document.createRange();
        range.selectNodeContents(title);
        const { left, right, top } = range.getBoundingClientRect();
        // The text's box is as high as the font's tallest glyph, so measure where this word's ink begins.
        const canvas = document.createElement('canvas').getContext('2d');
        const { fontWeight, fontSize, fontFamily } = getComputedStyle(title);
        canvas.font = `${fontWeight} ${fontSize} ${fontFamily}`;
        const { fontBoundingBoxAscent, actualBoundingBoxAscent } = canvas.measureText('announce');
        return { left, right, top: top + fontBoundingBoxAscent - actualBoundingBoxAscent };
      });
      expect(Math.min(word.left - edge.x, edge.x + edge.width - word.right)).toBeGreaterThanOrEqual(4);
      expect(word.top - (badge.y + badge.height)).toBeGreaterThanOrEqual(2);
    }
  });
}

test('a reply travels back to its officer, and the focus moves to the next letter', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.clock.install();
  await page.goto('/sandbox?moves=s10.s20');
  const letter = page.locator('[data-move=d21]');
  await letter.focus();
  await page.clock.pauseAt(Date.now() + 600_000);
  await letter.press('Enter');
  await expect(page.locator('[data-move=d22]')).toBeFocused();

  const reply = page.locator('.travelling', { hasText: 'nothing' });
  await page.clock.runFor(400);
  const early = await reply.boundingBox();
  await page.clock.runFor(400);
  expect((await reply.boundingBox())?.y).toBeGreaterThan(early?.y ?? Infinity);
  await page.clock.runFor(400);
  await expect(reply).toHaveCount(0);
});

test('the two-phase commit puzzle leave-after-yes is solved, its repair shows blocking, and Practice asks about it', async ({
  page,
}) => {
  await page.goto('/puzzles/leave-after-yes');
  await page.setViewportSize({ width: 360, height: 740 });
  await move(page, 'd1');
  await check(page, 'commit-board');
  await move(page, 't1');
  await button(page, 'Hint').click();
  await expect(page.getByText('You can’t win from here, so go back.')).toBeVisible();
  await button(page, 'Go back 1 move').click();
  await move(page, 'd2 d3 v1 v2 v3 d1 r0 r1 t2');
  await expect(page.getByText('At dawn, army 1 attacks, army 2 goes home and army 3')).toBeAttached();

  await button(page, 'Replay').click();
  await page.getByRole('link', { name: 'Back to the puzzle' }).click();
  await button(page, 'Repair the plan').click();
  await button(page, /keep waiting/i).click();
  await button(page, 'Keep waiting').click();
  await expect(page.getByText('You predicted it!')).toBeVisible();
  await expect(page.getByText('This is why two-phase commit blocks')).toBeVisible();

  await page.goto('/practice?concept=blocking');
  await page.locator('[data-option]').first().click();
  await expect(button(page, 'Next question')).toBeVisible();
  await check(page, 'commit-question');
});

test('on a short phone, an answer’s explanation is scrolled clear of the pinned button', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 540 });
  await page.goto('/practice?concept=reporting');
  await page.locator('[data-option]').first().click();
  const result = page.locator('.question .result[role=status]');
  const next = button(page, 'Next question');
  const bottomOf = ({ y, height }) => y + height;
  await expect.poll(async () => (await next.boundingBox()).y - bottomOf(await result.boundingBox())).toBeGreaterThan(0);
  await expect(result).toBeInViewport({ ratio: 0.99 });
});

test('a film that opens with a question waits for Start', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.clock.install();
  await page.goto('/puzzles/no-report');
  await expect(button(page, 'Start')).toBeVisible();
  await page.clock.runFor(30_000);
  await button(page, 'Start').click();
  await expect(button(page, 'Pause')).toBeVisible();
});
