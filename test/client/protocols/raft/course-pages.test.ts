/** The played pages of Raft's track, with the wrong turns that a student may take. */
import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { progress } from '#client/learning/progress/progress.svelte.ts';
import { language } from '#client/platform/i18n/language.svelte.ts';
import LogRepair from '#client/protocols/raft/course/LogRepair.svelte';
import {
  electionMoves,
  isSplitVote,
  leadersIn,
  playTimedMoves,
  randomTimeouts,
  tiedTermMoves,
} from '#client/protocols/raft/course/split-vote.ts';
import SplitVote from '#client/protocols/raft/course/SplitVote.svelte';
import TwoEndings from '#client/protocols/raft/course/TwoEndings.svelte';

const motion = vi.hoisted(() => ({ current: true }));
vi.mock('svelte/motion', async (original) => ({
  ...(await original<object>()),
  prefersReducedMotion: motion,
}));

beforeEach(() => {
  sessionStorage.clear();
  progress.clear();
  language.choose('en');
});
afterEach(() => {
  cleanup();
  vi.useRealTimers();
  motion.current = true;
});

const news = () => screen.getByRole('status').textContent;
const row = (id: number) => document.querySelector(`[data-server="${id}"] ol`).textContent;

async function press(name: string) {
  await fireEvent.click(screen.getByRole('button', { name }));
  return news();
}

async function play(moves: string) {
  for (const move of moves.split(' ')) await fireEvent.click(document.querySelector(`[data-move=${move}]`));
  return news();
}

describe('the exercise on Figure 8 of the Raft paper', () => {
  const LOST = ['tC vCB4 aCB4-1', '8(d)'];
  const KEPT = ['oA aAB3-2 tC vCB4', '8(e)'];

  test.each([
    [LOST, KEPT],
    [KEPT, LOST],
  ])('is finished by playing both endings in either order, and then committing a no-op (%#)', async (...endings) => {
    render(TwoEndings);
    for (const [moves, panel] of endings) {
      expect(await play(moves)).toContain(panel);
      await press('Rewind');
    }
    for (const idea of ['copy', 'wait']) {
      await play(idea);
      expect(row(0)).not.toContain('committed');
      await press('Rewind');
    }
    expect(progress.isDone('two-endings')).toBe(false);
    await play('empty');
    expect(row(0)).toMatch(/Mill.*no-op.*committed/s);
    expect([...document.querySelectorAll('.site')].map((site) => site.textContent.trim())).toEqual(['Mill', 'Ford']);
    expect(progress.isDone('two-endings')).toBe(true);
  });

  test('says which entry was counted, and gives the next task before its first move', async () => {
    render(TwoEndings);
    expect(await play('oA aAB3-2')).toMatch(/counts only Pass, from its own term.*Mill too\. Now try to get C elected/);
  });

  test('after the ending in which the old entry survives, rewinds move by move before it sets the next task', async () => {
    vi.useFakeTimers();
    motion.current = false;
    render(TwoEndings);
    await play(KEPT[0]);
    await press('Rewind');
    screen.getByRole('heading', { name: 'Rewinding…' });
    const seen = [];
    for (let move = 0; move < 5; move += 1) {
      seen.push([/Pass/, /committed/].filter((word) => word.test(row(0))).length);
      await vi.advanceTimersByTimeAsync(500);
    }
    expect(seen).toEqual([2, 2, 2, 1, 0]);
    screen.getByRole('heading', { name: 'Erase Mill' });
  });

  test('explains a dead end, and its hints lead to the missing ending', async () => {
    render(TwoEndings);
    expect(await play('aAC3-1')).toContain('nothing can overwrite Mill');
    await press('Undo');
    await play(LOST[0]);
    await press('Rewind');
    expect(await play('tC vCB4')).toContain('can’t commit any more');
    await press('Undo');
    for (let hints = 0; hints < 3; hints += 1) {
      await press('Hint');
      await fireEvent.click(document.querySelector('.hinted'));
    }
    expect(news()).toContain('8(e)');
  });
});

test('the log-repair exercise is solved by backtracking, and shows only what replies prove of a hidden log', async () => {
  render(LogRepair);
  expect(await play('aAC3-5')).toContain('its step 4 is from term 1');
  expect(await play('aAC3-3 aAC3-4 aAC3-5')).toContain('Repaired');
  await press('Continue');
  expect(await play('aAB3-1 aAB3-2 aAB3-3 aAB3-4')).toContain('No letters left');
  await press('Restart');
  expect(await play('aAB3-5')).toContain('step 4 doesn’t match');
  expect(row(1)).not.toContain('Mill');
  cleanup();
  render(LogRepair);
  await play('aAB3-4');
  expect(row(1)).toContain('Mill');
  expect(progress.isDone('log-repair')).toBe(false);
  await play('aAB3-5');
  expect(progress.isDone('log-repair')).toBe(true);
});

test('Raft’s nextIndex backtracking repairs both logs, and the page doesn’t mention committing', async () => {
  render(LogRepair);
  expect(await play('aAC3-5 aAC3-4 aAC3-3 aAC3-4 aAC3-5')).toContain('Repaired');
  expect(document.body.textContent).not.toContain('commit');
  await press('Continue');
  expect(await play('aAB3-5 aAB3-4 aAB3-5')).toContain('nextIndex');
});

describe('a split vote', () => {
  test('is predicted from the timers exactly when the rules elect nobody', () => {
    for (let roll = 0; roll < 300; roll += 1) {
      const waits = randomTimeouts(roll);
      const moves = [...tiedTermMoves(1), ...electionMoves(2, waits).map(({ move }) => move)];
      const { positions, position } = playTimedMoves(moves);
      expect(new Set(position.generals.map(({ term }) => term))).toEqual(new Set([2]));
      expect(positions).toHaveLength(moves.length + 1);
      expect(leadersIn(position)).toEqual(isSplitVote(waits) ? [] : [waits.indexOf(Math.min(...waits))]);
    }
  });

  test('repeats until timeouts differ by more than a letter’s delay, and only random timeouts end it safely', async () => {
    async function runWith(value: number) {
      await fireEvent.input(screen.getByRole('slider', { name: 'B’s timeout' }), { target: { value } });
      return press('Start the timers');
    }
    render(SplitVote);
    expect(await play('tA tB vBC1')).toContain('B won');
    await press('Restart');
    expect(await play('tA tB tC')).toContain('split vote');
    await press('Continue');
    expect(await runWith(200)).toContain('at once again');
    expect(await runWith(180)).toContain('20 ms isn’t enough');
    expect(await runWith(150)).toContain('B wins');
    await press('Continue');
    await play('double');
    expect(screen.getAllByText('candidate')).toHaveLength(3);
    await play('revote');
    expect(screen.getAllByText('leader')).toHaveLength(2);
    expect(progress.isDone('split-vote')).toBe(false);
    await play('dice');
    expect(screen.getAllByText('leader')).toHaveLength(1);
    expect(progress.isDone('split-vote')).toBe(true);
  });
});
