/** The four pages that end the course. */
import { cleanup, fireEvent, render, screen, within } from '@testing-library/svelte';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import Assemble from '../../client/paxos/course/Assemble.svelte';
import { fits, PARTS, tilesOf, wordsOf } from '../../client/paxos/course/assembly.ts';
import {
  CHOSEN,
  GENERALS,
  highestNumber,
  OPENING,
  overlapOf,
  QUORUM,
  REACHED,
  reportsOf,
  withBallot,
  type Row,
} from '../../client/paxos/course/induction.ts';
import WhyHighest from '../../client/paxos/course/WhyHighest.svelte';
import { progress } from '../../client/lessons/progress.svelte.ts';
import { planLines } from '../../client/paxos/words/plan.ts';
import { castVote, grant, newAcceptorState } from '../../shared/paxos/acceptor-state.ts';
import { allowedBy, allows } from '../../shared/paxos/safe-values.ts';
import { PAXOS } from '../../shared/paxos/puzzles/plan.ts';

beforeEach(() => {
  localStorage.clear();
  progress.clear();
});
afterEach(cleanup);

async function press(...names: readonly (string | RegExp)[]): Promise<void> {
  for (const name of names) await fireEvent.click(screen.getAllByRole('button', { name })[0] ?? document.body);
}
const status = (): string => screen.getByRole('status').textContent;

describe('assembling the algorithm', () => {
  test('the parts hold every line of Paxos, and no distractor reads like another tile', () => {
    expect(PARTS.flatMap(({ lines }) => lines)).toEqual(planLines(PAXOS).map(({ id }) => id));
    const texts = PARTS.flatMap((part) => tilesOf(part, '').map((tile) => wordsOf(tile)?.text));
    expect(texts).not.toContain(undefined);
    expect(new Set(texts).size).toBe(texts.length);
  });

  test('a tile that fits can be anywhere in the pool', () => {
    for (const part of PARTS) {
      const places = Array.from({ length: 60 }, (_, seed) =>
        tilesOf(part, String(seed)).findIndex((tile) => tile.line === part.lines[0] && fits(part, [], tile)),
      );
      expect(new Set(places).size).toBe(part.lines.length + part.distractors.length);
    }
  });

  test('a flawed line links to its puzzle, steps need their order, and the acceptor’s rules don’t', async () => {
    const text = (id: string): string => planLines(PAXOS).find((line) => line.id === id)?.text ?? '';
    render(Assemble);
    await press('Wait for one reply');
    expect(within(screen.getByRole('status')).getByRole('link').getAttribute('href')).toMatch(/\/puzzles\/one-reply$/);
    await press(text('wait'));
    expect(status()).toContain('something has to happen first');
    for (const { lines, ordered } of PARTS) {
      expect(progress.isDone('assemble')).toBe(false);
      await press(...(ordered ? lines : [...lines].reverse()).map(text), 'Continue');
    }
    for (const phase of ['1a', '1b', '2a', '2b']) expect(screen.getByText(`phase ${phase}`)).toBeTruthy();
    expect(progress.isDone('assemble')).toBe(true);
  });
});

describe('why the highest report', () => {
  const quorums = GENERALS.flatMap((a) => GENERALS.flatMap((b) => GENERALS.map((c) => [a, b, c] as const))).filter(
    ([a, b, c]) => a < b && b < c,
  );
  const extended = (histories: readonly (readonly Row[])[]): readonly (readonly Row[])[] =>
    histories.flatMap((rows) => quorums.map((asked) => withBallot(rows, asked)));

  /** Plays the rows on the referee's acceptors, and checks each value against what their reports allow. */
  function obeysRules(rows: readonly Row[]): boolean {
    const acceptors = GENERALS.map(newAcceptorState);
    return rows.every(({ n, value, asked, accepted }) => {
      const among = (generals: readonly number[]) => acceptors.filter((_, at) => generals.includes(at + 1));
      const reports = new Map(among(asked).map((acceptor, at) => [at, acceptor.accepted]));
      for (const acceptor of among(asked)) grant(acceptor, n, 'P1');
      for (const acceptor of among(accepted)) castVote(acceptor, { n, value }, 'P1');
      return allows(allowedBy(reports, QUORUM), value);
    });
  }

  test('every sequence of majorities obeys the rules, and fills every later row with the chosen time', () => {
    const histories = REACHED.reduce(extended, [OPENING]);
    expect(histories).toHaveLength(1000);
    expect(histories.filter((rows) => !obeysRules(rows))).toEqual([]);
    const later = histories.map((rows) =>
      rows
        .slice(OPENING.length)
        .map(({ value }) => value)
        .join(),
    );
    expect(new Set(later)).toEqual(new Set([REACHED.map(() => CHOSEN.value).join()]));
  });

  test('in the best dodge, the first and the most common report are both wrong', () => {
    const dodges = quorums.filter((asked) => overlapOf(asked).length < 2);
    const reported = dodges.map((asked) => [...reportsOf(OPENING, asked).values()].map((report) => report?.value));
    expect(reported).toEqual(CHOSEN.accepted.map(() => ['08:00', '08:00', '06:00']));
  });

  test('the last ballot’s highest report always comes from a ballot that was never chosen', () => {
    const highest = extended(extended([OPENING])).flatMap((rows) =>
      quorums.map((asked) => rows[highestNumber(reportsOf(rows, asked)) - 1]?.accepted.length ?? QUORUM),
    );
    expect(Math.max(...highest)).toBeLessThan(QUORUM);
  });

  test('the page continues only after the best dodge, and only with the highest report', async () => {
    const ask = (...generals: readonly number[]): Promise<void> =>
      press(...generals.map((one) => `Ask general ${one}`));
    const canContinue = (): boolean => screen.queryByRole('button', { name: 'Continue' }) !== null;
    render(WhyHighest);
    await press('#3, 06:00', 'Continue');
    await ask(4, 5, 1);
    expect([status(), canContinue()]).toEqual([expect.stringContaining('Generals 4 and 5 report 06:00'), false]);
    await ask(2);
    expect(status()).toContain('General 5 still reports 06:00');
    await press('Continue', /^No/, 'Continue', '#2, 08:00');
    expect([status(), canContinue()]).toEqual([expect.stringContaining('both 06:00 and 08:00 are chosen'), false]);
    await press('#3, 06:00', 'Continue');
    await ask(3, 4, 5);
    await press('#3, 06:00');
    expect([status(), canContinue()]).toEqual([expect.stringContaining('only by luck'), false]);
    await press('#4, 06:00');
    expect(status()).toContain('#4 never reached a majority');
  });
});
