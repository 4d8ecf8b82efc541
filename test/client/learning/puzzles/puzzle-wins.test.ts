/** How a puzzle's game ends: the charge, the stars, the hint in a lost position, and the pace of a film. */
import { cleanup, fireEvent, OFFERED_PROTOCOLS, render, screen } from '../../support/render.ts';
import { createRawSnippet, flushSync } from 'svelte';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import kit from '#client/protocols/paxos/puzzles/kit.ts';
import AttackScreen from '#client/learning/puzzles/AttackScreen.svelte';
import { PuzzleAttack } from '#client/learning/puzzles/attempt.svelte.ts';
import PuzzleBoard from '#client/learning/puzzles/PuzzleBoard.svelte';
import { puzzleEndingOf } from '#client/learning/puzzles/ending.ts';
import FilmScreen from '#client/learning/puzzles/FilmScreen.svelte';
import type { PuzzleKit } from '#client/learning/puzzles/kit.ts';
import { readingTime } from '#client/learning/puzzles/pace.ts';
import { PuzzleSearch } from '#client/learning/puzzles/search.svelte.ts';
import commitKit from '#client/protocols/two-phase-commit/puzzles/kit.ts';
import { writeRecord } from '#shared/engine/game/record.ts';
import { judgeText } from '#shared/engine/judge/judge.ts';
import { startPosition } from '#shared/protocols/paxos/puzzles/challenge.ts';
import { timesChosen } from '#shared/protocols/paxos/puzzles/position.ts';
import { PUZZLES } from '#shared/protocols/paxos/puzzles/puzzles.ts';
import { allPuzzles } from '#shared/learning/puzzles/puzzles.ts';
import { analyse, searchForWin } from '#shared/learning/puzzles/search.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { finish, randomGameOf, randomWin, shortestWin } from '../../../support/puzzles.ts';
import { seedsFrom } from '../../../support/seeds.ts';
import { fakeMotion } from '../../support/stand-ins.ts';

const motion = fakeMotion();
const FIRST = PUZZLES['accept-everything'];
const WIN = 's10 d11 d12 s20 d22 d23';
const nothing = createRawSnippet(() => ({ render: () => '<i></i>' }));

const after = (challenge: object, ids: string, using: PuzzleKit = kit) =>
  PuzzleAttack.after(using, challenge, ids.split(/[ .]/));
const press = (name: string) => fireEvent.click(screen.getByRole('button', { name }));
const count = (selector: string) => document.querySelectorAll(selector).length;

function play(attempt: PuzzleAttack, ids: string): void {
  for (const move of kit.model.movesNamed(attempt.challenge, ids.split(' '), attempt.position)) attempt.play(move);
}

function wait(ms: number): void {
  flushSync();
  vi.advanceTimersByTime(ms);
  flushSync();
}

function attack(attempt: PuzzleAttack): void {
  const won = { heading: 'Won', words: 'Why', stars: attempt.stars(6) };
  render(AttackScreen, { attempt, intro: 'Intro', won, onward: nothing });
}

// The search answers at once, without a worker.
beforeEach(() => {
  vi.spyOn(PuzzleSearch.prototype, 'start').mockImplementation(function (this: PuzzleSearch, challenge, moves) {
    this.result = finish(
      analyse(kit.model, challenge, kit.model.positionsOf(challenge, moves, startPosition(challenge))),
    );
    return () => this.stop();
  });
});

afterEach(() => {
  vi.restoreAllMocks();
  cleanup();
  vi.useRealTimers();
});

describe('the dawn scene that ends a puzzle', () => {
  const dawnOf = ({ kit: using, challenge, positions }: PuzzleAttack) =>
    puzzleEndingOf(OFFERED_PROTOCOLS, using, challenge, positions);
  const ordersOf = (attempt: PuzzleAttack) =>
    dawnOf(attempt).orders.map(({ hour, words, fate }) => `${hour ?? words} ${fate}`);

  test.each([WIN, 's10 d11 d12 s20 d21 d22'])(
    'after the moves %s, two armies attack at different times, each labelled with its officer’s order',
    (ids) => {
      expect(ordersOf(after(FIRST, ids))).toEqual(['06:00 repelled', '07:00 repelled', 'stays in camp stays']);
      vi.useFakeTimers();
      attack(after(FIRST, ids));
      wait(1000);
      const labels = [...document.querySelectorAll('.order')].map((one) =>
        one.textContent.replaceAll(/\s+/g, ' ').trim(),
      );
      expect(labels).toEqual(['orders 06:00', 'orders 07:00']);
      expect(count('.gates:last-child .order')).toBe(2);
    },
  );

  test.each(allPuzzles(PROTOCOLS))(
    'in %s, matches the referee’s verdict and the board, in wins and in unfinished games',
    (id) => {
      const using = id in PUZZLES ? kit : commitKit;
      const { model } = using;
      const puzzle = model.puzzle(id);
      const games = seedsFrom(1, 50).map((seed) => randomGameOf(model, puzzle, seed, 8 * (1 + (seed % 5))));
      if (!puzzle.isImpossible) games.push(finish(searchForWin(model, puzzle)).moves);
      if (using === kit && !puzzle.isImpossible) games.push(...seedsFrom(1, 20).map((seed) => randomWin(puzzle, seed)));
      for (const moves of games) {
        const attempt = new PuzzleAttack(using, puzzle, moves);
        const { verdict } = judgeText(PROTOCOLS, writeRecord(model.recordOf(puzzle, attempt.positions, id)));
        const { won, orders, words, news } = dawnOf(attempt);
        if (using === commitKit) {
          const onCards = attempt.position.camps.slice(1).map(({ state }) => state === 'committed');
          expect(orders.map(({ fate }) => fate !== 'stays')).toEqual(onCards);
          expect(orders.map(({ seat }) => verdict.decided[seat]?.value === 'commit')).toEqual(onCards);
          expect(won).toBe(verdict.outcome === 'committed');
          continue;
        }
        const times = timesChosen(attempt.position);
        expect([...new Set(verdict.chosen.map(({ value }) => value))]).toEqual(times);
        expect(orders.map(({ hour }) => hour ?? null)).toEqual(verdict.battle.armies.map(({ value }) => value));
        if (attempt.isWon) expect(won, 'the red army surrenders after its own win').toBe(false);
        if (attempt.isWon && puzzle.goal.kind === 'choose') continue;
        expect([won, verdict.battle.earned]).toEqual([times.length === 1, times.length === 1]);
        expect(verdict.violations.filter(({ rule }) => rule === 'X1' || rule === 'O8')).toEqual([]);
        for (const time of times) expect(words).toContain(time);
        for (const { hour } of orders)
          if (hour !== undefined && times.length === 1) expect(news.reason).toContain(hour);
      }
    },
  );

  test('replaying the attack on any Paxos repair gives a valid record, and the right repair ends in a victory', () => {
    for (const puzzle of Object.values(PUZZLES).filter(({ flaw }) => flaw !== null)) {
      const { allMoves } = new PuzzleAttack(kit, puzzle, shortestWin(puzzle));
      for (const repair of puzzle.flaw.repairs) {
        const challenge = kit.model.repaired(puzzle, repair);
        const { positions } = kit.model.rematch(puzzle, allMoves, challenge);
        const { verdict } = judgeText(PROTOCOLS, writeRecord(kit.model.recordOf(challenge, positions, repair)));
        expect(
          verdict.chosen.map(({ value }) => value),
          repair,
        ).toEqual(positions.at(-1).chosen.map(({ value }) => value));
        if (repair === puzzle.flaw.right)
          expect(puzzleEndingOf(OFFERED_PROTOCOLS, kit, challenge, positions), repair).toMatchObject({
            won: true,
            words: `${verdict.chosen[0].value} was chosen`,
          });
      }
    }
  });

  test.each(['d21 d22 d21 d22', 'd22 d21 d23 d22', 'd21 d22 d21 d23'])(
    'an officer who trusted acceptances under different numbers attacks alone, after the moves s20 %s',
    (ids) => {
      const win = after(PUZZLES['same-number'], `s20 ${ids}`);
      expect(ordersOf(win)).toEqual(['stays in camp stays', '07:00 repelled', '06:00 repelled']);
      expect(dawnOf(win)).toMatchObject({ words: '07:00 was chosen', news: null });
    },
  );

  test('an army whose general is cut off stays behind', () => {
    const cut = after({ ...FIRST, cast: { ...FIRST.cast, powers: { cut: 1 } } }, 'x03 s10 d11 d12');
    expect(ordersOf(cut)).toEqual(['06:00 attacks', '06:00 attacks', 'stays in camp stays']);
    expect(dawnOf(cut).news.reason).toContain('Army 3 can’t attack without its general.');
  });

  test('an officer who took no part is labelled as told the time, with a note that this assumes letters arrive', () => {
    const quiet = after(FIRST, 's10 d11 d12');
    vi.useFakeTimers();
    render(PuzzleBoard, { picture: kit.boardPositionOf(FIRST, quiet.positions), ending: dawnOf(quiet) });
    for (let ms = 0; ms < 3000; ms += 50) wait(50);
    const labels = [...document.querySelectorAll('.order')].map((one) => one.textContent.trim());
    expect(labels).toEqual(['orders 06:00', 'is told 06:00']);
    expect(screen.getByText(/Assume that the letters get through\.$/)).toBeTruthy();
  });

  test('if the plan redefines “chosen”, the caption says when the armies attacked instead of what was chosen', () => {
    const lax = after({ ...FIRST, plan: { ...FIRST.plan, chosen: 'one' } }, 's10 d11 s20 d22');
    expect(dawnOf(lax).words).toMatch(/attacked .*06:00.*07:00/);
  });

  test('all armies attack if one time is chosen, and all stay in camp after a deadlock', () => {
    expect(new Set(ordersOf(after(FIRST, 's10 d11 d12')))).toEqual(new Set(['06:00 attacks']));
    const deadlock = after(PUZZLES['first-order-wins'], 's10 d11 s20 d22 s30 d33');
    expect(new Set(ordersOf(deadlock))).toEqual(new Set(['stays in camp stays']));
  });

  test('in two-phase commit, one army attacks while another goes home', () => {
    const split = after(commitKit.model.puzzle('leave-after-yes'), 'd1 d2 d3 v1 v2 v3 d1 r0 r1 t2', commitKit);
    expect(ordersOf(split)).toEqual(['attacks repelled', 'goes home stays', 'in doubt stays']);
  });

  test('the armies attack and are beaten one after the other, and then the stars appear', () => {
    vi.useFakeTimers();
    attack(after(FIRST, WIN));
    expect(
      screen.getByText(/^At dawn, army 1 attacks at 06:00, army 2 attacks at 07:00 and army 3 stays in camp/),
    ).toBeTruthy();
    const seen = new Set<string>();
    for (let ms = 0; ms < 4200; ms += 50) {
      wait(50);
      seen.add(`${count('.arrow')} out, ${count('.cross')} beaten, ${count('.awarded')} stars`);
    }
    expect([...seen]).toEqual([
      '0 out, 0 beaten, 0 stars',
      '1 out, 0 beaten, 0 stars',
      '1 out, 1 beaten, 0 stars',
      '2 out, 1 beaten, 0 stars',
      '2 out, 2 beaten, 0 stars',
      '2 out, 2 beaten, 3 stars',
    ]);
  });
});

test('a general’s card distinguishes an acceptance forgotten in a raid from one that was replaced', () => {
  const linesOf = ({ challenge, positions }: PuzzleAttack) =>
    kit.boardPositionOf(challenge, positions).campOf('A2').lines.slice(-2);
  expect(linesOf(after(PUZZLES['memory-only'], 's10 d11 d12 d11 d12 r02'))).toEqual([
    { label: 'nothing to report' },
    { label: 'forgot', entry: '#1 06:00', look: 'chosen struck' },
  ]);
  expect(linesOf(after(FIRST, WIN))[0]).toMatchObject({ label: 'accepted', entry: '07:00' });
  expect(linesOf(after(FIRST, WIN))[1]).toEqual({ label: 'was', entry: '06:00', look: 'chosen struck' });
});

describe('the seats’ cards on a puzzle’s board', () => {
  const show = ({ challenge, positions }: PuzzleAttack) =>
    render(PuzzleBoard, { picture: kit.boardPositionOf(challenge, positions) });
  const textsOf = (selector) => [...document.querySelectorAll(selector)].map(({ textContent }) => textContent);

  test.each([
    ['same-number', '', ['#1 06:00', '#3 06:00']],
    ['same-number', 's20 d21 d22 d21 d22', ['#1 06:00', '#3 06:00']],
    ['first-report', 's10 d11 d12 d11 s20 d21 d22 d22', ['#1 06:00', '#2 06:00']],
    ['first-report', 's10 d11 d12 d11 s20 d21 d22 d22 d23', []],
  ])('mark acceptances of one time under different numbers as not chosen, in %s after “%s”', (id, ids, marked) => {
    show(after(PUZZLES[id], ids));
    expect([textsOf('.lines .unmatched'), count('.unmatched.chosen')]).toEqual([marked, 0]);
  });

  test('label a general’s report with the word “reports”', () => {
    show(after(PUZZLES['first-report'], 's10 d11 d12 d11 s20 d21 d22'));
    expect(textsOf('[data-seat=P2] .note')).toEqual(['reports #1 06:00', 'reports nothing']);
  });

  test('show a promise that a raid erased, until the general makes it again', () => {
    const forgetful = kit.model.repaired(PUZZLES['memory-only'], 'store_vote');
    show(after(forgetful, 's10 d11 d12 s20 d21 r01 d11'));
    expect(textsOf('[data-seat=A1] .struck')).toEqual(['promise #2']);
    cleanup();
    show(after(forgetful, 's10 d11 r01 s20 d21'));
    expect(count('.struck')).toBe(0);
  });
});

describe('stars', () => {
  test('undone moves cost nothing, including those that an earlier release counted', () => {
    const attempt = after(FIRST, 's10 d13 undone=2');
    attempt.undo();
    play(attempt, 'd11 d12 s20 d22 d23');
    expect(attempt.stars(6)).toEqual({ solved: true, par: true, unaided: true });
  });

  test('a hint still costs its star after a restart and a reload, but not after a win', async () => {
    const before = after(FIRST, 's10');
    attack(before);
    await press('Hint');
    await press('Restart');
    const attempt = after(FIRST, before.saved);
    play(attempt, WIN);
    expect(attempt.stars(6)).toEqual({ solved: true, par: true, unaided: false });
    attempt.undo(6);
    play(attempt, WIN);
    expect(attempt.stars(6).unaided).toBe(true);
  });
});

test('a student who asks for a hint in a dead end, goes back and then wins doesn’t get the no-hints star', async () => {
  const attempt = after(PUZZLES['same-number'], 's20 d21 d23');
  attack(attempt);
  await press('Hint');
  await press('Go back 1 move');
  play(attempt, 'd22 d21 d22');
  expect(attempt.stars(5)).toEqual({ solved: true, par: true, unaided: false });
});

describe('a puzzle position that can no longer be won', () => {
  const wayBack = () => screen.queryByRole('button', { name: /^Go back/ })?.textContent.trim();
  const move = (id) => fireEvent.click(document.querySelector(`[data-move=${id}]`));

  test('allows a few more moves, and then offers “Go back” until the position is winnable again', async () => {
    const attempt = after(PUZZLES['first-report'], 's20 d21 d22');
    attack(attempt);
    await move('d21');
    expect(wayBack()).toBeUndefined();
    await move('d22');
    expect(wayBack()).toBe('Go back 3 moves');
    await press('Undo');
    await press('Go back 2 moves');
    expect([wayBack(), attempt.isAided]).toEqual([undefined, false]);
  });

  test('is explained at once by a hint, which costs the no-hints star', async () => {
    const lost = after(PUZZLES['first-report'], 's20 d21 d22');
    attack(lost);
    await press('Hint');
    expect(screen.getByText(/You can’t win from here, so go back\.$/)).toBeTruthy();
    await press('Go back 1 move');
    expect([lost.moveIds, lost.isAided]).toEqual([['s20', 'd21'], true]);
  });

  test('offers “Go back” at once if the board already shows that the attack has failed', () => {
    attack(after(PUZZLES['first-order-wins'], 's10 d11 d12'));
    expect(wayBack()).toBe('Go back 1 move');
  });

  test('after many tries a hint is highlighted, and costs the no-hints star like any other', async () => {
    const attempt = after(PUZZLES['no-report'], 's10');
    attack(attempt);
    for (let tries = 0; tries < 24; tries += 1) {
      await move('d11');
      await press('Undo');
    }
    expect(count('.actions .primary')).toBe(1);
    expect(attempt.isAided).toBe(false);
    await press('Hint');
    expect(attempt.isAided).toBe(true);
    expect(count('.actions .primary')).toBe(0);
  });
});

describe('the animated playback of an attack', () => {
  const film = (attempt: PuzzleAttack, more = {}) =>
    render(FilmScreen, {
      kit,
      heading: 'Film',
      setup: attempt.challenge,
      positions: attempt.positions,
      intro: 'The red army has found an attack in 14 moves.',
      verdict: nothing,
      onward: nothing,
      ...more,
    });
  const caption = () => document.querySelector('.say .line')?.textContent.trim() ?? '';

  test('of 14 moves takes about 12 seconds, and shows each caption long enough to read', () => {
    vi.useFakeTimers();
    film(new PuzzleAttack(kit, PUZZLES['first-report'], shortestWin(PUZZLES['first-report'])));
    const shown = new Map<string, number>();
    for (wait(0); caption() !== ''; wait(50)) shown.set(caption(), (shown.get(caption()) ?? 0) + 50);
    expect(shown.size).toBeGreaterThan(3);
    for (const [text, ms] of shown) expect(ms, text).toBeGreaterThanOrEqual(readingTime(text));
    expect([...shown.values()].reduce((sum, ms) => sum + ms)).toBeLessThan(13_000);
    expect(screen.getByText(/^At dawn, army 1 stays in camp, army 2 attacks at 07:00/)).toBeTruthy();
  });

  test('when narrated, replaces its introduction by the third move, and shows each caption long enough to read', () => {
    vi.useFakeTimers();
    film(new PuzzleAttack(kit, PUZZLES['first-report'], shortestWin(PUZZLES['first-report'])), { isNarrated: true });
    const shown = new Map<string, number>();
    for (wait(0); caption() !== ''; wait(50)) shown.set(caption(), (shown.get(caption()) ?? 0) + 50);
    expect([...shown.keys()][1]).toMatch(/^General \d promises #1 /);
    for (const [text, ms] of shown) expect(ms, text).toBeGreaterThanOrEqual(readingTime(text));
  });

  test('captions each move when it is stepped through, and can end with a victory', async () => {
    motion.isReduced = true;
    film(after(FIRST, 's10 d11 d12'), { dawn: true });
    await press('Next move');
    expect(caption()).toBe('Officer 1 proposes 06:00.');
    await press('Skip to the result');
    expect([count('.arrow'), count('.cross'), count('.sunrise')]).toEqual([3, 0, 1]);
  });
});
